package caveat

import (
	"slices"

	"lockstep/scenarios"
	"lockstep/trace"
)

// UnseenRest introduces the results of a run that continued after the conclusion of its lesson. It returns "" if the steps cover
// the whole run.
func UnseenRest(rec *scenarios.Recording) string {
	if played, _ := rec.PlayedEvents(); played == rec.Trace.Len() {
		return ""
	}
	return messages.T("unseen-rest")
}

// UnseenDamage is like [UnseenRest], but returns "" unless an overlap lasts longer, or the account is written more often, than
// the learner has seen. The figures of a lesson's summary would then contradict its picture.
func UnseenDamage(rec *scenarios.Recording) string {
	played, concluded := rec.PlayedEvents()
	if !concluded {
		return ""
	}
	summary := rec.Trace.Summary()
	end := rec.Trace.Cursor().At(played - 1).At
	overlapsLater := slices.ContainsFunc(summary.Violations, func(v trace.Violation) bool { return v.To > end })
	writesLater := slices.ContainsFunc(summary.Accesses, func(e trace.AccountAccess) bool { return e.Write && e.Event >= played })
	if !overlapsLater && !writesLater {
		return ""
	}
	return UnseenRest(rec)
}
