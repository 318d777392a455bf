package svg

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
)

func TestPictureShowsCause(t *testing.T) {
	for lesson, wants := range map[string][]string{
		"all-standby":            {"reply lost: created active", "its znode “active”"},
		"table-connection":       {"→ would block"},
		"last-check fenced true": {"lock-1: token 7", "token 5 < 7"},
		"redis-lock":             {`"c1#1"`, "SET lock c1#1 NX PX 10000 → OK"},
		"redis-stale-lock":       {`reply: "A#1 t=10s"`, "can delete “lock”"},
	} {
		words := strings.Fields(lesson)
		run := scenes(t, words[0], words[1:]...)
		for _, want := range wants {
			shows := func(s *scene.Scene) bool {
				return strings.Contains(strings.Join(texts(Draw(s, Wide).Shapes), " "), want)
			}
			if !slices.ContainsFunc(run, shows) {
				t.Errorf("no step of %s shows %q", lesson, want)
			}
		}
	}
}
