package lifeline

import (
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// Timing explains why a session outlasts its timeout, for the step that consists of the events [from, c.N()). It returns "" if
// no session is timing out then, or has timed out in the step. A screen has only one deadline, its countdown, so this text is for
// readers who ask for more. The run may be nil.
func (r *Run) Timing(c *trace.Cursor, from int) string {
	if r == nil || r.tick == 0 || c.N() > min(r.index.FirstServerFault, view.MaxLifetimeEvents) {
		return ""
	}
	var sentences []string
	for _, l := range choose(r.linesAt(c), MaxRows) {
		switch {
		case l.Ending == view.TimedOut && l.End.Event >= from:
			sentences = append(sentences, r.describeWait("timing.expired", c.Trace(), l, l.expiredTimer()))
		case l.runsDown():
			sentences = append(sentences, r.forecastWait(c.Trace(), l))
		}
	}
	if sentences == nil {
		return ""
	}
	return i18n.JoinSentences(msg.T("timing.tick", "time", Length(r.tick)), i18n.JoinSentences(sentences...))
}

// forecastWait says which check will expire a silent session, or returns "" if that is not known.
func (r *Run) forecastWait(t *trace.Trace, l *line) string {
	if r.hasEnsemble {
		return ""
	}
	return r.describeWait("timing.forecast", t, l, l.Timer())
}

// describeWait gives the times between which a session waits for the server's check, or "" if the trace does not have them.
func (r *Run) describeWait(key string, t *trace.Trace, l *line, timer view.ExpiryTimer) string {
	if !r.isExact {
		return ""
	}
	return msg.T(key, "who", t.Name(l.Client), "due", instant(timer.Due()), "time", instant(timer.Deadline))
}
