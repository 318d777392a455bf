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
	sentences := append(r.events(), TaskFailure(t, report)...)
	if !explainsWaits(ending) {
		sentences = append(sentences, r.longestDelay(report.Stalls)...)
	}
	return withoutEmpty(append(sentences, r.staleHolders()))
}

// explainsWaits reports whether an ending names the cause of the waits, or something that matters more.
func explainsWaits(f *findings.Finish) bool {
	followsCrash := f.Kind == findings.Recovered && f.Vacancy.Length > 0 && f.Vacancy.Crashed != trace.NoNode
	return followsCrash || f.IsBad()
}

// longestDelay tells the longest period in which a fault or a bug kept a client waiting, and which ended by itself.
func (r Run) longestDelay(stalls []findings.Stall) []string {
	var wait *status.Wait
	var longest status.Period
	for _, w := range status.Waits(r.cursor.Trace()) {
		if w.End == nil {
			continue
		}
		for _, p := range w.Periods {
			if isAbnormal(w, p) && p.Length() > longest.Length() && !r.lastsUntilStall(w, p, stalls) {
				wait, longest = w, p
			}
		}
	}
	if longest.Length() < findings.MinVacancy {
		return nil
	}
	return r.period(wait, longest)
}

// lastsUntilStall reports whether Lockstep may have ended the cause of a period. A client's own fault can outlast its period, when
// another obstacle takes precedence.
func (r Run) lastsUntilStall(w *status.Wait, p status.Period, stalls []findings.Stall) bool {
	end := p.To
	if p.Cause == status.Stalled {
		end = w.To
	}
	return slices.ContainsFunc(stalls, func(s findings.Stall) bool {
		at := r.cursor.At(s.Event).At
		return p.From < at && at <= end
	})
}
