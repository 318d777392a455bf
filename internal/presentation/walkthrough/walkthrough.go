// Package walkthrough provides the presentation logic shared by the terminal and the pages: the panes and glossary terms at
// each step, the introduction and the summary of a run, the verdict on an exercise, and the output of the shell.
package walkthrough

import (
	"context"
	"iter"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
	"lockstep/trace"
)

var msg = i18n.Area("summary")

// Format formats a message in the character set of l. The pairs alternate between placeholder names and values.
func Format(l *look.Look, key string, pairs ...string) string {
	return l.Transliterate(i18n.Format(msg.All(), key, pairs...))
}

// A Walkthrough presents a run step by step, for front ends other than the terminal UI.
type Walkthrough struct {
	End
	Words   []course.Term // the glossary terms that the run uses
	moment  *pane.Moment
	diagram *pane.Diagram
}

// A Step is the content displayed at one step of a run.
type Step struct {
	scenarios.Step
	Moment *pane.Moment    // valid until the next step
	Why    string          // explanation of the step
	Panes  []pane.TextPane // the panes opened so far
	Signs  []pane.Part     // status symbol of each column's node
	Rows   []pane.Row      // diagram rows added since the previous step
	Words  []int           // indexes in Walkthrough.Words of the new terms
}

// New returns a walkthrough of rec. If l is nil, it uses plain text with Unicode signs.
func New(rec *scenarios.Recording, l *look.Look) *Walkthrough {
	if l == nil {
		l = &look.Look{Signs: look.Unicode}
	}
	w := &Walkthrough{Recording: rec, Look: l, Changed: rec.Parent != nil, Words: Terms(rec)}
	w.moment = &pane.Moment{Rec: rec, Cursor: rec.Trace.Cursor(), Look: l, Narrator: story.Of(rec.Trace), Follow: trace.NoNode}
	w.seek(rec.Steps()[0])
	w.diagram = pane.NewDiagram(w.moment)
	return w
}

// Try runs the scenario with the alternative parameters that its summary refers to, if any, and stores the result in
// Tried. It does nothing if the user has intervened in the run. If that run fails, the summary says why.
func (w *Walkthrough) Try(ctx context.Context) {
	if w.Plan.Card.Try != nil && len(w.Moves) == 0 {
		w.Tried, w.tryErr = w.Plan.RunSuggested(ctx, w.Result)
	}
}

func (w *Walkthrough) seek(to scenarios.Step) {
	w.moment.Cursor.Seek(to.End)
	w.moment.From, w.moment.NarrateFrom, w.moment.Repeaters = to.From, to.NarrateFrom, to.Repeaters
}

// All returns an iterator over the run's steps and their indexes.
func (w *Walkthrough) All() iter.Seq2[int, Step] {
	return func(yield func(int, Step) bool) {
		why, before, schedule := pane.NewWhy(), 0, NewPaneSchedule(w.Recording)
		panes, opened := Panes(w.Recording)
		for index := range w.Steps() {
			stop := playback.Shown(w.Recording, index)
			w.seek(stop)
			step := Step{Step: stop, Moment: w.moment, Why: why.Text(w.moment)}
			since := *w.moment
			since.From, before = min(before, w.Steps()[index].From), step.End // include the idle events between the two steps
			step.Signs, step.Rows = w.diagram.Signs(w.moment), w.diagram.Rows(&since)
			for p, shown := range panes {
				schedule.Observe(p, shown, w.moment)
				if textPane, ok := shown.(pane.TextPane); ok && (opened[p] || schedule[p] <= step.End) {
					step.Panes = append(step.Panes, textPane)
				}
			}
			for i, term := range w.Words {
				if term.First >= step.From && term.First < step.End {
					step.Words = append(step.Words, i)
				}
			}
			if !yield(index, step) {
				return
			}
		}
	}
}

// Columns returns the columns of the sequence diagram.
func (w *Walkthrough) Columns() []pane.Column { return w.diagram.Columns(w.Trace) }
