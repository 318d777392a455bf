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

func TestCrashedClientHasNoBareCountdown(t *testing.T) {
	run := scenes(t, "crash-ephemeral")
	s := run[slices.IndexFunc(run, func(s *scene.Scene) bool { return s.Clients[0].State == scene.Crashed })]
	s.Entries[0].Timer = nil
	s.Edges = nil // as for a waiter, which owns no entry
	countdown := s.Clients[0].Session.Label
	for w := 40; w <= 120; w += 4 {
		text := strings.Join(Lock{Scene: s}.Draw(uitest.TruncationLook(), w, Compact).Lines(), "\n")
		isNamed := strings.Contains(text, "session")
		if strings.Contains(text, countdown) != isNamed {
			t.Errorf("the countdown does not say what it counts:\n%s", text)
		}
		if !isNamed && !strings.Contains(text, "crashed") {
			t.Errorf("c1 has no label:\n%s", text)
		}
	}
}
