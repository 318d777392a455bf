package scenarios

import (
	"slices"
	"sort"

	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
	"lockstep/trace/story"
)

// Stop is the moment at which a step of a run is shown: after N events, of which those from From on are the step.
type Stop struct {
	From, N int
	// Told is where that begins which is worth telling, if it is not From: what comes before only repeats what an earlier
	// step has shown.
	Told int
	// Alike lists the clients that act in a step that only repeats earlier ones. They need not all do the same thing.
	Alike []trace.Node
	// Answers are the questions, by their place in Recording.Questions, whose answers the step has shown.
	Answers []int
}

// Explain returns the full explanation of the step. The cursor must be at s.N.
func (s Stop) Explain(t story.Teller, c *trace.Cursor) string {
	return t.Step(c, s.From, s.Told, s.Alike).String()
}

// Stops are where a reader halts in a run: after the first words of the narrator, and then once for each step. A step
// is a beat that shows something new. What several do at the same moment is one step, and so are all beats in a row that
// only repeat what has been shown, by whomever. They are found once.
func (r *Recording) Stops() []Stop {
	if r.stops == nil {
		r.stops = r.findStops()
	}
	return r.stops
}

// StopOf is the one, by its place among all, whose step an event belongs to, or follows.
func (r *Recording) StopOf(event int) int {
	stops := r.Stops()
	return max(0, sort.Search(len(stops), func(i int) bool { return stops[i].From > event })-1)
}

func (r *Recording) findStops() (stops []Stop) {
	var questions []int
	for _, q := range r.Questions {
		questions = append(questions, q.Event)
	}
	for _, s := range steps.Group(r.Trace, r.Beats, questions) {
		stops = append(stops, Stop{From: s.From, N: s.N, Told: s.Told, Alike: s.Alike})
	}
	for i, q := range r.Questions {
		tells := slices.IndexFunc(stops, func(s Stop) bool { return q.Told > 0 && s.N > q.Told })
		if tells < 0 {
			tells = len(stops) - 1
		}
		stops[tells].Answers = append(stops[tells].Answers, i)
	}
	return stops
}

// Repeats reports whether a message is a retry or renewal with no new outcome, or closes the connection of one.
func (r *Recording) Repeats(e *trace.Event) bool { return r.retries.Repeats(r.Trace, e) }
