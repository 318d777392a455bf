package caveat

import "lockstep/scenarios"

// UnseenRest introduces the results of a run that went on after the conclusion of its lesson. It returns "" if the steps cover
// the whole run.
func UnseenRest(rec *scenarios.Recording) string {
	if played, _ := rec.PlayedEvents(); played == rec.Trace.Len() {
		return ""
	}
	return messages.T("unseen-rest")
}
