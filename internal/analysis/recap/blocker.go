package recap

import (
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// staleHolders returns a sentence about the clients that end the run unaware that they have lost a lock, or "".
func (r Run) staleHolders() string {
	var stale []trace.Node
	for n, c := range status.AtEnd(r.cursor.Trace()) {
		if c.Kind == status.Stale {
			stale = append(stale, trace.Node(n))
		}
	}
	if stale == nil {
		return ""
	}
	return text.N("past.stale", len(stale), "who", r.names(stale))
}

// Blocker returns a sentence about why a client is stuck at the end of a run, or "" if the run shows no such reason.
func Blocker(t *trace.Trace) string {
	_, _, reason := BlockedClient(t)
	return reason
}

// BlockedClient is like [Blocker], but also returns the client and its obstacle; see [status.MostBlocked].
func BlockedClient(t *trace.Trace) (trace.Node, status.Obstacle, string) {
	c := t.Cursor()
	c.Seek(t.Len())
	v := view.At(c)
	blocked, obstacle := status.MostBlocked(v, status.Obstacles(t, v, status.All(c, v)))
	return blocked, obstacle, Obstacle(t, blocked, obstacle)
}

// Obstacle returns a sentence about what blocks a client at the end of a run. It returns "" if that is not unusual.
func Obstacle(t *trace.Trace, client trace.Node, o status.Obstacle) string {
	if !o.Cause.IsUnusual() {
		return ""
	}
	r := Run{cursor: t.Cursor()}
	r.cursor.Seek(t.Len())
	return r.obstacle(checkText, "because.", client, o)
}

var (
	causeKeys = map[status.Cause]string{status.Deadlocked: "deadlock", status.OwnClaim: "own", status.MissingZnode: "absent",
		status.UnownedZnode: "unowned", status.CrashedOwner: "crashed", status.FormerOwner: "former", status.LeftBehind: "left",
		status.NoReplica: "no_replica", status.Unreplicated: "unreplicated", status.Held: "held", status.Preceded: "preceded"}
	conditionKeys = map[status.Condition]string{status.Paused: "paused", status.Expired: "expired",
		status.CutOff: "partitioned", status.Disconnected: "disconnected"}
)

// obstacle words the obstacle of client n with one of the messages that have a prefix.
func (r Run) obstacle(area *i18n.Catalog, prefix string, n trace.Node, o status.Obstacle, args ...any) string {
	t := r.cursor.Trace()
	key := prefix + causeKeys[o.Cause] + conditionKeys[o.Condition]
	switch {
	case o.Cause == status.Deadlocked && len(o.Owners) == 1:
		key = prefix + "own"
	case o.Cause == status.MissingZnode && area.Has(prefix+"missed") && fact.WasDeleted(r.cursor, o.Path, t.Len()):
		key = prefix + "missed"
	case o.Cause == status.Unserved:
		key = prefix + o.Outage.Kind
	case !area.Has(key): // the area does not say how the claim was left behind
		key = prefix + "left"
	}
	return area.For(servicetraits.Of(t).Messages).T(key, append(args, "who", t.Name(n), "clients", r.names(o.Owners), "owner", r.names(o.Owners),
		"znode", story.ShortName(o.Path), "name", story.ShortName(o.Claim.Name), "server", o.Outage.Server)...)
}
