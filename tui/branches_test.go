package tui

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestExitPrintsCommandsThatReopenBranches(t *testing.T) {
	for _, exit := range []string{"q", "ctrl+c", "end enter q"} {
		d := playAsNewUser(t, "queue")
		d.expectAfter("", strings.Fields("right right right right f 3 c esc f 2 c "+exit)...)
		if !d.quit {
			t.Fatalf("%s does not quit:\n%s", exit, d.View())
		}
		var out strings.Builder
		d.printBranches(&out)
		commands := regexp.MustCompile(`“crash (c\d)”, run:\n  .* play ['"]?(#[^'"\n]+)`).FindAllStringSubmatch(out.String(), -1)
		if len(commands) != 2 {
			t.Fatalf("%s prints:\n%s", exit, &out)
		}
		for _, c := range commands {
			rec, _, err := scenarios.OpenLink(t.Context(), c[2], nil)
			if err != nil {
				t.Fatal(err)
			}
			moves := 1
			if c[1] == "c2" && strings.HasPrefix(exit, "end") { // that key plays the branch out
				moves++
			}
			if len(rec.Moves) != moves || rec.Moves[0].Fault.Node != c[1] {
				t.Errorf("%s has the moves %v, want a crash of %s", c[2], rec.Moves, c[1])
			}
		}
	}
}
