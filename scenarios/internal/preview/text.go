package preview

import (
	"slices"
	"strconv"
	"time"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

var msg = i18n.Area("branch")

// Text describes the forecast in the display language. Facts with the same rounded time share a sentence.
func (o *Forecast) Text() string {
	if o.Unchanged && len(o.acquisitions) > 0 {
		return msg.T("unchanged")
	}
	var sentences, clauses []string
	for i, f := range o.Facts {
		clause := o.clause(f)
		if f.Anyway && !o.Unchanged { // it would read as a consequence
			clause = msg.T("anyway.fact", "what", clause)
		}
		clauses = append(clauses, clause)
		if when := f.when(); i+1 == len(o.Facts) || o.Facts[i+1].when() != when {
			sentences = append(sentences, msg.T("when", "when", when, "what", i18n.JoinClauses(clauses...)))
			clauses = nil
		}
	}
	if o.IsDriven {
		sentences = append(sentences, o.OverlapCause)
		return i18n.JoinSentences(append(sentences, o.idleText()...)...)
	}
	switch sentences = append(sentences, o.endText()...); {
	case len(sentences) > 0 && o.Unchanged:
		return i18n.JoinSentences(append(sentences, msg.T("anyway"))...)
	case len(sentences) > 0:
		return i18n.JoinSentences(sentences...)
	case !o.UsesLock:
		return msg.T("nothing.jobs")
	case o.Unchanged:
		return msg.T("nothing.anyway")
	}
	return msg.T("nothing")
}

// when describes the time of a fact. A long delay that the script or a job has chosen would read as a recovery time.
func (f Fact) when() string {
	if f.Untimed && f.After >= time.Second {
		return msg.T("when.later")
	}
	return formatDelay(f.After)
}

// endText describes the clients at the end of the run, where that adds to the facts.
func (o *Forecast) endText() (sentences []string) {
	add := func(key string, nodes []trace.Node) {
		if len(nodes) > 0 {
			sentences = append(sentences, msg.N(key, len(nodes), "who", o.names(nodes)))
		}
	}
	if failed := slices.Compact(slices.Sorted(slices.Values(o.Failed))); len(failed) > 1 { // the facts name only the first
		add("end.failed", failed)
	}
	if o.count(Overlaps) == 0 {
		add("end.stale", o.stale())
	}
	if waiting := o.final.In(trace.Acquiring); len(waiting) > 0 {
		add("end.waiting", waiting)
		sentences = append(sentences, recap.Blocker(o.Trace))
	}
	add("end.releasing", o.final.In(trace.Releasing))
	if !o.UsesLock {
		add("end.finished", o.Finished)
		add("end.blocked", o.blocked())
		add("end.running", o.running())
	}
	return sentences
}

// TooLarge returns the text that replaces the forecast for a run that is too large to preview.
func TooLarge() string { return msg.T("toolarge") }

func (o *Forecast) clause(f Fact) string {
	who, lock := o.Trace.Name(f.Node), msg.T("lock")
	if len(o.Trace.Permits) > 1 {
		lock = f.Name
	}
	switch f.Kind {
	case LaterFault:
		return msg.T("fact.fault", "fault", story.FaultName(f.Fault))
	case RequestLost:
		return msg.T("fact.request", "request", describeRequest(who, f.Op))
	case ReplyLost:
		return msg.T("fact.reply", "request", describeRequest(who, f.Op))
	case Disconnects:
		return msg.T("fact.disconnects", "who", who)
	case Reconnects:
		return msg.T("fact.reconnects", "who", who)
	case SessionExpires:
		return msg.T("fact.session", "who", who)
	case FormerSessionExpires:
		return msg.T("fact.session.former", "who", who)
	case LeaseExpires:
		return msg.T("fact.lease", "who", who, "server", o.list(f.Servers))
	case ZnodeDeleted:
		return describeDeletion(f.Znodes)
	case LearnsOfExpiry:
		return msg.T("fact.learns", "who", who)
	case Releases:
		return msg.T("fact.releases", "who", who)
	case FinishesRelease:
		return msg.T("fact.released", "who", who)
	case WritesLate:
		return msg.T("fact.write.late", "who", who)
	case WriteRejected:
		return msg.T("fact.write.rejected", "who", who)
	case Fails:
		return msg.T("fact.fails", "who", who, "why", i18n.Reason(f.Reason))
	case Leads:
		return msg.T("fact.leads", "who", who)
	case Promoted:
		return msg.T("fact.promoted", "who", who)
	case Watches:
		return msg.T("fact.watches", "who", who, "owner", o.Trace.Name(f.Holders[0]))
	case Reenters:
		return msg.T("fact.reenters", "who", who, "lock", lock)
	case Acquires:
		return msg.T("fact.acquires", "who", who, "lock", lock)
	}
	return msg.N("fact.overlaps", len(f.Holders), "who", who, "lock", lock, "holders", o.names(f.Holders))
}

// describeDeletion names one or two deleted znodes, and counts more.
func describeDeletion(paths []string) string {
	const maxNamed = 2
	if len(paths) > maxNamed {
		return msg.T("fact.deleted.many", "n", len(paths))
	}
	var names []string
	for _, path := range paths {
		names = append(names, story.ShortName(path))
	}
	return msg.N("fact.deleted", len(names), "znode", i18n.List(names))
}

func describeRequest(who string, op trace.Op) string {
	if op == trace.Other {
		return msg.T("request", "who", who)
	}
	return msg.T("request.named", "who", who, "op", story.Operation(op.String()))
}

// names lists the nodes by name, or gives their number if there are many.
func (o *Forecast) names(nodes []trace.Node) string {
	const maxNamed = 4
	if len(nodes) > maxNamed {
		return msg.T("clients", "n", len(nodes))
	}
	return o.list(nodes)
}

// list names all the nodes, in node order.
func (o *Forecast) list(nodes []trace.Node) string {
	return i18n.List(o.Trace.Names(slices.Sorted(slices.Values(nodes))))
}

// formatDelay describes the time since the fault, rounded to a millisecond below one second and to a tenth of a second
// above.
func formatDelay(d time.Duration) string {
	switch d = d.Round(time.Millisecond); {
	case d == 0:
		return msg.T("when.now")
	case d < time.Second:
		return msg.T("when.milliseconds", "n", int(d.Milliseconds()))
	}
	return msg.T("when.seconds", "n", strconv.FormatFloat(d.Seconds(), 'f', 1, 64))
}
