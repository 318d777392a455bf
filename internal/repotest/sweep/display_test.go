package sweep

import (
	"lockstep/internal/scene"
	"lockstep/scenarios"
	"lockstep/trace/story"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

// A display holds what the learner sees of an experiment.
type display struct {
	rec     *scenarios.Recording
	preview string // of the learner's fault, if any
	branch  int    // number of events before the learner's fault, or 0
	steps   []step // the steps that end after the branch point
	term    string // the title of the summary
	summary []string
}

// A step holds what is displayed for the events in [From, N).
type step struct {
	scenarios.Stop
	number    int
	narration string
	picture   *scene.Scene
}

// show walks through a run as the terminal and the pages do.
func show(rec *scenarios.Recording, preview string) *display {
	d := &display{rec: rec, preview: preview}
	if len(rec.Moves) > 0 {
		d.branch = rec.Moves[0].At
	}
	c, teller, layout := rec.Trace.Cursor(), story.Of(rec.Trace), scene.NewLayout(rec.Trace)
	for i, s := range rec.Stops() {
		if s.N > d.branch {
			c.Seek(s.N)
			d.steps = append(d.steps, step{s, i + 1, s.Explain(teller, c), layout.At(c, s.From)})
		}
	}
	end := told.End{Recording: rec, Look: &look.Look{Signs: look.Unicode}}
	d.term = end.Card().Term
	for _, part := range end.Summary(true) {
		d.summary = append(d.summary, part.Text)
	}
	return d
}
