package recap

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/status"
	"lockstep/trace"
)

// Background takes the place of [Run.Sentences] for a run whose report has an ending. It omits what [Finish] says, and every
// wait whose length Lockstep has chosen.
func Background(t *trace.Trace, report *findings.Report) []string {
	r, ending := Of(t), report.Finish
	if ending.Finding.Kind == findings.LostUpdate {
		r.facts = slices.DeleteFunc(r.facts, func(f fact.Fact) bool { return f.Kind.General() == fact.UpdateLost })
	}
	sentences := r.events()
	if !explainsWaits(ending) {
		sentences = append(sentences, r.longestDelay(report.Stalls)...)
	}
	return withoutEmpty(append(sentences, r.staleHolders()))
}

// explainsWaits reports whether an ending names the cause of the waits, or something that matters more.
func explainsWaits(f *findings.Finish) bool {
	followsCrash := f.Kind == findings.Recovered && f.Vacancy.Crashed != trace.NoNode
	return followsCrash || f.IsBad()
}

// longestDelay tells the longest period in which a fault or a bug kept a client waiting, and which ended by itself.
func (r Run) longestDelay(stalls []findings.Stall) []string {
	var wait *status.Wait
	var longest status.Period
	for _, w := range status.Waits(r.cursor.Trace()) {
		for _, p := range w.Periods {
			if w.End != nil && isAbnormal(w, p) && p.Length() > longest.Length() && !r.includesStall(p, stalls) {
				wait, longest = w, p
			}
		}
	}
	if longest.Length() < minVacancy {
		return nil
	}
	return r.period(wait, longest)
}

func (r Run) includesStall(p status.Period, stalls []findings.Stall) bool {
	return slices.ContainsFunc(stalls, func(s findings.Stall) bool {
		at := r.cursor.At(s.Event).At
		return p.From < at && at <= p.To
	})
}
