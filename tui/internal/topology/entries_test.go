package topology

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

// Beneath "notifies c2", a bare "and 19 more" would describe a herd.
func TestHiddenEntriesAreNotMistakenForClients(t *testing.T) {
	for _, s := range scenes(t, "queue", "n", "20") {
		if _, text := draw(t, s, uitest.PlainLook(false), 40, 9); strings.Contains(text, "notifies c2") {
			if !strings.Contains(text, "─ 19 more znodes ─") {
				t.Errorf("the count has no noun:\n%s", text)
			}
			return
		}
	}
	t.Error("no step notifies c2")
}

func TestOrphanHasColorOfFault(t *testing.T) {
	seen := map[look.Role]bool{}
	for i, s := range scenes(t, "crash-persistent") {
		want := look.Holder
		if s.Clients[0].State == scene.Crashed {
			want = look.Bad
		}
		seen[want] = true
		if got := entryRole(s.Entries[0]); got != want {
			t.Errorf("step %d: got %v, want %v", i+1, got, want)
		}
	}
	if len(seen) != 2 {
		t.Error("the lesson must show the znode before and after the crash")
	}
}
