package recap

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/status"
	"lockstep/trace"
)

// Background takes the place of [Recount] for a run whose report has an ending. It omits what [Ending] says, and every
// wait whose length Lockstep has chosen.
func Background(t *trace.Trace, report *findings.Report) []string {
	r, ending := ofJudged(t, report), report.Ending
	if ending.Finding.Kind == findings.LostUpdate {
		r.facts = slices.DeleteFunc(r.facts, func(f fact.Fact) bool { return f.Kind.General() == fact.UpdateLost })
	}
	sentences := append(r.events(), TaskFailure(t, report)...)
	var waits []*status.Wait
	if !explainsWaits(ending) || len(r.timeouts) > 0 { // finding them replays the run
		waits = waitsOf(t)
	}
	if !explainsWaits(ending) {
		sentences = append(sentences, r.mainDelay(waits)...)
	}
	return withoutEmpty(append(sentences, r.overrun(waits), r.staleHolders()))
}

// explainsWaits reports whether an ending names the cause of the waits, or something that matters more.
func explainsWaits(e *findings.Ending) bool {
	followsCrash := e.Kind == findings.Recovered && e.Vacancy.Length > 0 && e.Vacancy.Crashed != trace.NoNode
	return followsCrash || e.IsBad()
}

// mainDelay explains why a fault or a bug kept one client waiting. It prefers a wait that failed to the longest one. It ignores
// a wait during which Lockstep has intervened, because any part of that would pass for the whole.
func (r Run) mainDelay(waits []*status.Wait) (sentences []string) {
	var main *status.Wait
	for _, w := range waits {
		isChosenByLockstep := slices.ContainsFunc(r.stalls, func(s findings.Stall) bool { return w.Spans(s.Event) })
		if w.End == nil || isChosenByLockstep || delays(w) == nil {
			continue
		}
		if main == nil || mattersMore(w, main) {
			main = w
		}
	}
	if main == nil {
		return nil
	}
	for _, p := range delays(main) {
		sentences = append(sentences, r.period(main, p)...)
	}
	return append(sentences, r.otherPeriods(main)...)
}

// delays returns the main periods in which a fault or a bug prolonged a wait, or nil if they are all short.
func delays(w *status.Wait) []status.Period {
	periods := slices.DeleteFunc(mainPeriods(w), func(p status.Period) bool { return !isAbnormal(w, p) })
	if !slices.ContainsFunc(periods, func(p status.Period) bool { return p.Length() >= findings.MinVacancy }) {
		return nil
	}
	return periods
}

func mattersMore(w, other *status.Wait) bool {
	if hasFailed(w) != hasFailed(other) {
		return hasFailed(w)
	}
	return timeLost(w) > timeLost(other)
}

func hasFailed(w *status.Wait) bool { return !w.End.Acquires() && w.End.New.Health != trace.Crashed }
