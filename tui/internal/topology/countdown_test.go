package topology

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

func TestCrashedClientHasOneCountdown(t *testing.T) {
	isExpiring := func(s *scene.Scene) bool { return s.Clients[0].State == scene.Crashed && s.Clients[0].Session != nil }
	run := scenes(t, "crash-ephemeral")
	s := run[slices.IndexFunc(run, isExpiring)]
	for _, size := range []Size{Compact, Boxed} {
		for _, w := range []int{40, 60, 80, 120} {
			text := strings.Join(Lock{Scene: s}.Draw(uitest.TruncationLook(), w, size).Lines(), "\n")
			if n := strings.Count(text, s.Clients[0].Session.Label); n != 1 {
				t.Errorf("the countdown appears %d times:\n%s", n, text)
			}
		}
	}
}
