package scenarios

import (
	"slices"

	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace"
)

// showsConclusion parses the "show" key of a card. The node may be nil.
func (b *binder) showsConclusion(n *yamltree.Node) bool {
	const conclusion = "conclusion"
	if n == nil {
		return false
	}
	word, ok := b.word(n)
	switch {
	case !ok:
	case word != conclusion:
		b.report(n, n.String(), quote(conclusion))
	case !b.concludes:
		b.report(n, `the script has no "conclude" step to show`, "")
	}
	return word == conclusion
}

// Conclusion returns the event of the last "conclude" step whose text applies to the run, or -1 if there is none. It also
// reports whether that is the last text of the script, in which case the remaining steps only finish the run. A run that the
// user has changed has no conclusion.
func (r *Recording) Conclusion() (event int, isLastText bool) {
	if n, concluded := r.PlayedEvents(); concluded {
		return n - 1, true
	}
	texts := conclusions(r.Plan.Script)
	if len(texts) == 0 || len(r.Moves) > 0 || r.Trace.Len() == 0 { // a live run starts without events
		return -1, false
	}
	isLastText = true
	c := r.Trace.Cursor()
	for _, n := range slices.Backward(r.Beats) { // each text starts a beat
		e := c.At(n)
		if e.Kind != trace.Say || r.Trace.Withdrawn(n) {
			continue
		}
		if slices.Contains(texts, e.Text) { // a stored trace does not say which step added an event
			hasMoreToShow := r.findEnd() > 0 // or else the lesson would have ended
			return n, isLastText && !hasMoreToShow
		}
		isLastText = false
	}
	return -1, false
}

// conclusions returns the texts of the "conclude" steps of a script.
func conclusions(script []ScriptStep) (texts []string) {
	for _, s := range script {
		if s.Concludes {
			texts = append(texts, s.Text)
		}
		texts = append(texts, conclusions(s.Do)...)
	}
	return texts
}
