package stored

import (
	"slices"
	"strings"
	"testing"

	"lockstep/scenarios"
	"lockstep/trace"
)

// shownNarration returns the script's narration among the first n events.
func shownNarration(r *scenarios.Recording, n int) (texts []string) {
	for c, i := r.Trace.Cursor(), 0; i < min(n, r.Trace.Len()); i++ {
		if e := c.At(i); e.Kind == trace.Say && !r.Trace.Withdrawn(i) {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

// A move turns off only the later narration, unless the lock was edited.
func TestReleasedLinksKeepNarrationBeforeMove(t *testing.T) {
	const at = 60
	lesson, _ := openLink(t, "lesson=queue")
	own := must(recordFile(t, "../../../scenarios/lessons/queue.yaml").Link(0))(t) // as a user's scenario
	for base, moves := range map[string][]string{"lesson=queue": {"60", "60+complete", "60+adapt"}, own: {"60", "60+complete"}} {
		base, _, _ = strings.Cut(base, ",step=")
		original, _ := openLink(t, base)
		want := shownNarration(original, at)
		if len(want) == 0 {
			t.Fatalf("%s has no narration", base)
		}
		for _, move := range moves {
			r, _ := openLink(t, base+",move="+move)
			if got := shownNarration(r, r.Trace.Len()); !slices.Equal(got, want) {
				t.Errorf("%.20s with move=%s: got the narration %q, want %q", base, move, got, want)
			}
		}
	}

	herd, _ := openLink(t, "lesson=herd")
	edited, _, err := lesson.WithPlan(t.Context(), must(lesson.Plan.WithScript("mine.star", herd.Plan.Recipe.Inlined()))(t), nil)
	if got := shownNarration(must(edited, err)(t), at); len(got) > 0 {
		t.Errorf("an edited lock keeps the narration %q", got)
	}
}
