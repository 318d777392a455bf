package keystep

import (
	"slices"

	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// A rule looks for one kind of result that summaries report.
type rule struct {
	reason   string           // key of the message that names it
	evidence func(moment) int // how much of it a moment shows, or 0
}

// rules lists the kinds of result from the most serious to the most ordinary: damage, a broken guarantee, what the lesson's
// term names, a fault that the lock survived, and normal operation.
var rules = []rule{
	{"lost", moment.lostDeposits},
	{"rejected", moment.rejectedWrites},
	{"conflict", moment.conflictingHolders},
	{"end", moment.finalWaiters},
	{"problem", moment.problem},
	{"failed", moment.failedClients},
	{"lags", moment.laggingServers},
	{"nested", moment.nestedHolds},
	{"waiting", moment.waitersAtTerm},
	{"expiry", moment.expiry},
	{"fault", moment.fault},
	{"shared", moment.sharingHolders},
	{"notified", moment.notifiedClients},
	{"waiting", moment.waiters},
	{"held", moment.holders},
	{"stored", moment.entries},
}

// lostDeposits ignores a balance that a later write corrects, because the summary reports only the final loss.
func (m moment) lostDeposits() int {
	if m.result.Account.Lost == 0 {
		return 0
	}
	return count(m.Servers, func(s scene.Server) bool { return s.Damage != "" })
}

func (m moment) rejectedWrites() int {
	return count(m.Writes, func(w scene.Message) bool { return w.Rejected })
}

func (m moment) conflictingHolders() int {
	return count(m.Clients, func(c scene.Client) bool { return c.Conflict })
}

// finalWaiters counts the clients that never get the lock. Only the last step shows that nothing helps them.
func (m moment) finalWaiters() int {
	if !m.isLast {
		return 0
	}
	return len(m.result.Waiting)
}

// problem returns 1 if the picture's headline reports one, such as a stale holder or a missed wakeup. The summary of a what-if
// does not mention one that ended with the user's move, or before it.
func (m moment) problem() int {
	if m.Alarm && !m.precedesMove {
		return 1
	}
	return 0
}

func (m moment) failedClients() int {
	return count(m.Clients, func(c scene.Client) bool { return c.State == scene.Failed })
}

func (m moment) laggingServers() int {
	return count(m.Servers, func(s scene.Server) bool { return s.Lags })
}

func (m moment) nestedHolds() int {
	return count(m.Entries, func(e scene.Entry) bool { return e.Nested })
}

// waitersAtTerm counts the clients that wait for the lock while the lesson names the term of its summary, such as "starvation".
// After a notification or an expiry, such a remark looks back at an earlier step.
func (m moment) waitersAtTerm() int {
	if !m.namesTerm || m.Notifications > 0 || m.followsExpiry || len(m.result.Acquired) == 0 {
		return 0
	}
	return m.waiters()
}

func (m moment) expiry() int { return m.showsMark(trace.ExpiryMark) }

func (m moment) fault() int {
	return max(m.showsMark(trace.FaultMark, trace.CrashMark), min(1, len(m.Lost)))
}

// showsMark returns 1 if the step has a key event of one of the kinds, and leaves something to see.
func (m moment) showsMark(kinds ...trace.LandmarkKind) int {
	if slices.ContainsFunc(m.marks, func(l trace.Landmark) bool { return slices.Contains(kinds, l.Kind) }) {
		return min(1, m.entries())
	}
	return 0
}

// sharingHolders counts the holders of a lock that admits several.
func (m moment) sharingHolders() int {
	if m.sharers < 2 {
		return 0
	}
	return min(m.sharers, m.holders())
}

// notifiedClients ignores a picture that no longer has what the notifications were about.
func (m moment) notifiedClients() int {
	if len(m.Entries) == 0 {
		return 0
	}
	return count(m.Clients, func(c scene.Client) bool { return c.Notified })
}

func (m moment) waiters() int {
	return count(m.Clients, func(c scene.Client) bool { return c.State == scene.Waiting })
}

func (m moment) holders() int {
	return count(m.Clients, func(c scene.Client) bool { return c.State == scene.Holding })
}

func (m moment) entries() int {
	return count(m.Entries, func(e scene.Entry) bool { return !e.Missing })
}

func count[T any](items []T, matches func(T) bool) (n int) {
	for _, item := range items {
		if matches(item) {
			n++
		}
	}
	return n
}
