package check

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
)

// countsAhead replaces the search for the client's own znode in the solution of "harden".
var countsAhead = strings.NewReplacer(
	"queue.index(my.place)", "len([n for n in queue if n[-10:] < my.place[-10:]])",
	"            znode = exists(my.place)\n", "",
	"    while True:\n", "    znode = exists(my.place)\n    while True:\n")

func TestNewSessionGetsANote(t *testing.T) {
	tier.Slow(t)
	solution := fixture.LessonPlan(t, "harden").Exercise.Solution.Inlined()
	for note, code := range map[string]string{
		"holders": countsAhead.Replace(solution),
		"lock":    strings.Replace(solution, "if not znode:", "if False:", 1),
	} {
		t.Run(note, func(t *testing.T) {
			out := gradeAnswer(t, "harden", code)
			f := out.Noted()
			if out.Status() != Pass || f == nil || out.Notes[0] != gradeText.T("note.new-session."+note) {
				t.Fatalf("want a pass with the note and a run; got %s", out.Verdict(out.Plan))
			}
			checkBoard(t, f)
			var log []string
			for _, e := range f.Board().Log {
				log = append(log, e.Text)
			}
			if !slices.ContainsFunc(log, func(text string) bool { return strings.Contains(text, "opens a new session") }) {
				t.Errorf("the log does not show the new session: %q", log)
			}
			if f.Kind != RuntimeError { // a run that halts has no link
				checkLinkReplays(t, f.Run)
			}
		})
	}
}

func TestExplorerFindsAnEntryInANewSession(t *testing.T) {
	tier.Slow(t)
	code := countsAhead.Replace(fixture.LessonPlan(t, "harden").Exercise.Solution.Inlined())
	p := Workload{NewSession: true}.Apply(mustPlan(t, code, explorerClients))
	if e := explore(t, p, oneExpiry, 20_000); e.bug == nil || e.bug.kind != TooManyHolders {
		t.Errorf("after %d states, the explorer has found %v, want two holders", e.states, e.bug)
	}
}
