package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func TestOutline(t *testing.T) {
	rec := uitest.RecordShell(t, "create /app", "create /app/b", "create /app/b/deep", "create /app-2", "create -e -s /app/write-",
		"c2: create -e -s /app/read-", "c2: ls -w /app", "stat -w /none/yet", "create /new")
	var s *scene.Scene
	eachStep(rec, func(_ scenarios.Step, _ *trace.Cursor, latest *scene.Scene) { s = latest })
	for limit, want := range map[int]string{
		20: `
/
 app persistent children watched by c2
  b persistent
   deep persistent
  write-0000000001 ephemeral c1
  read-0000000002 ephemeral c2
 app-2 persistent
 new persistent
 none absent
  yet absent watched by c1`,
		3: `
/
 app persistent children watched by c2
 new persistent`,
	} {
		got := ""
		for _, row := range s.Outline(limit) {
			words := strings.Fields(fmt.Sprintln(row.Name, s.Entries[row.Entry].Label, row.Owner, row.Watchers))
			got += "\n" + strings.Repeat(" ", row.Depth) + strings.Join(words, " ")
		}
		if got != want {
			t.Errorf("Outline(%d) =%s\nwant%s", limit, got, want)
		}
	}
}
