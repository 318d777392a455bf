package sweep

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A display holds what the learner sees of an experiment.
type display struct {
	rec     *scenarios.Recording
	preview string // of the learner's last move, if any
	branch  int    // number of events before that move, or 0
	steps   []step // the steps that end after the branch point
	term    string // the title of the summary
	summary []string
	blocker string // why a client is stuck at the end
	printed string // the summary that the run command prints, or "" if it was not run
}

// A step holds what is displayed for the events in [From, N).
type step struct {
	scenarios.Step
	number    int
	facts     []fact.Fact
	selected  []fact.Fact
	reasons   story.Reasons // one for each selected fact
	narration string
	picture   *scene.Scene
	queue     []pane.Line
}

// narrate returns a step with its facts and their wording. The cursor must be at the end of the step.
func narrate(narrator story.Narrator, c *trace.Cursor, shown scenarios.Step) step {
	s := step{Step: shown, facts: fact.Step(c, shown.From, shown.NarrateFrom, shown.Repeaters), reasons: narrator.Step(c, shown.From, shown.NarrateFrom, shown.Repeaters)}
	s.selected = fact.Select(cloneFacts(s.facts))
	s.narration = s.reasons.String()
	return s
}

func cloneFacts(facts []fact.Fact) []fact.Fact {
	facts = slices.Clone(facts)
	for i := range facts {
		facts[i].Who = slices.Clone(facts[i].Who)
		facts[i].Then = cloneFacts(facts[i].Then)
	}
	return facts
}

// sentence returns the full wording of a selected fact.
func (s step) sentence(i int) string { return s.reasons[i : i+1].String() }

// briefSentence returns the wording that remains of a selected fact if there is no room, or "" if none does.
func (s step) briefSentence(i int) string { return s.reasons[i : i+1].Text(0) }

// show walks through a run as the terminal and the pages do.
func show(rec *scenarios.Recording, preview string) *display {
	d := &display{rec: rec, preview: preview}
	if n := len(rec.Moves); n > 0 {
		d.branch = rec.Moves[n-1].At
	}
	c, narrator, layout := rec.Trace.Cursor(), story.Of(rec.Trace), scene.NewLayout(rec.Trace)
	for i, s := range rec.Steps() {
		if s.End > d.branch {
			c.Seek(s.End)
			shown := narrate(narrator, c, s)
			shown.number = i + 1
			shown.picture = layout.At(c, s.From)
			shown.queue = showPane(pane.NewQueue(), rec, narrator, c, s.From)
			d.steps = append(d.steps, shown)
		}
	}
	d.blocker = recap.Blocker(rec.Trace)
	end := walkthrough.End{Recording: rec, Look: &look.Look{Signs: look.Unicode}}
	d.term = end.Card().Term
	for _, part := range end.Summary(true) {
		d.summary = append(d.summary, part.Text)
	}
	return d
}

// showPane returns the lines of a pane at the cursor.
func showPane(p pane.TextPane, rec *scenarios.Recording, narrator story.Narrator, c *trace.Cursor, from int) []pane.Line {
	return p.Lines(&pane.Moment{Rec: rec, Cursor: c, From: from, Look: &look.Look{Signs: look.Unicode}, Narrator: narrator, Follow: trace.NoNode})
}
