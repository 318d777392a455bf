package story

import (
	"fmt"

	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// describeAccessReply describes the resource's reply to an access, including any deposits that the access overwrote.
func (nr Narrator) describeAccessReply(c *trace.Cursor, e *trace.Event) string {
	m, key := &e.Msg, "reply.access"
	lost := nr.describeLostDeposits(c.Trace(), view.Overwritten(c.Trace(), traceindex.SendOf(e)))
	switch {
	case m.Err != "" && answeredToken(c, e) < 0:
		key += ".negative"
	case m.Err != "":
		key += ".stale"
	case lost != "":
		key += ".loses"
	case m.Op == trace.Get && m.Number != 0:
		key += ".holds"
	}
	return nr.Say(key, "sum", fmt.Sprint(m.Number), "lost", lost, "resource", c.Trace().Name(sender(e)))
}

// answeredToken returns the fencing token of the access that the message of e answers, or 0 if the trace does not show it.
func answeredToken(c *trace.Cursor, e *trace.Event) int64 {
	if request, ok := traceindex.Sent(c, e); ok && request.Msg.HasToken() {
		return request.Msg.Number
	}
	return 0
}

// describeLostDeposits lists overwritten deposits, as in "c2's deposit of 20". It returns "" if there are none.
func (nr Narrator) describeLostDeposits(t *trace.Trace, shares []view.AccountUsage) string {
	var deposits []string
	for _, s := range shares {
		deposits = append(deposits, nr.Say("account.share", "who", t.Name(s.Node), "sum", fmt.Sprint(s.Lost)))
	}
	if len(deposits) == 0 {
		return ""
	}
	return i18n.List(deposits)
}
