package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A headline is the first sentence of a scene. It records the facts that the outlook must not repeat.
type headline struct {
	text     string
	alarm    bool     // the sentence is a warning
	obstacle bool     // it describes the obstacle
	outlook  string   // the sentence that must follow it, if any
	ring     []string // the clients that it names as waiting for each other
}

// headline describes the most serious problem or, if there is none, names the lock holders. It is empty if the run uses
// no lock.
func (b *builder) headline() headline {
	if names := b.clientNames(func(c *Client) bool { return c.Conflict }); len(names) > 0 {
		return headline{text: b.sentence("headline.conflict", names), alarm: true}
	}
	if text := b.abortedClaim(); text != "" {
		return headline{text: text, alarm: b.hasBeliever()}
	}
	if names := b.clientNames(func(c *Client) bool { return c.State == Stale }); len(names) > 0 {
		return headline{text: b.sentence("headline.stale", names), alarm: true}
	}
	if names := b.namesOf(func(c status.Client) bool { return c.Kind == status.Split }); len(names) > 0 {
		oldMaster, newMaster := b.trace.Name(b.oldMaster()), b.trace.Name(view.Masters(b.state)[0])
		return headline{text: b.sentence("headline.split", names, "server", oldMaster, "leader", newMaster), alarm: true}
	}
	for _, c := range b.view.Claims() {
		e := b.Entries[b.entries[b.pathOf(c)]]
		if !c.First || !e.Grants {
			continue
		}
		problem := b.claimProblem(c, e)
		if problem.text == "" {
			continue
		}
		if b.statuses[c.Owner].Kind == status.Crashed && b.hasBeliever() {
			// Other clients hold a permit or another lock. The headline names them, and the crash follows.
			return headline{text: b.holding().text, outlook: problem.text, alarm: problem.alarm}
		}
		return problem
	}
	return b.holding()
}

// hasBeliever reports whether any client thinks that it holds a lock, rightly or not.
func (b *builder) hasBeliever() bool {
	return slices.ContainsFunc(b.statuses, status.Client.ThinksItHolds)
}

// holding names the lock holders, or says why there are none.
func (b *builder) holding() headline {
	holders := b.clientNames(func(c *Client) bool { return c.State == Holding })
	switch {
	case len(holders) == 0 && !b.hasLock:
		return headline{}
	case len(holders) == 0:
		if text := b.obstacle(); text != "" {
			return headline{text: text, obstacle: true}
		}
		if text := b.missedWakeup(); text != "" {
			return headline{text: text, alarm: true}
		}
		return headline{text: cmp.Or(b.foreignWait(), b.vacancy())}
	case len(b.state.Holders()) == 0: // no client reports a hold, so only the order of the queue is known
		return headline{text: b.sentence("headline.first", holders)}
	case b.trace.Anonymous():
		return headline{text: b.sentence("headline.unverified", holders)}
	case !b.hasSeveralLocks():
		return headline{text: b.describeHolders(holders)}
	}
	if partial := b.partialHolders(); len(partial) > 0 {
		return headline{text: b.sentence("headline.partial", holders, "others", i18n.List(partial))}
	}
	if n := b.countLocks(b.state.Holders()[0]); len(holders) == 1 && n > 1 {
		return headline{text: msg.T("headline.multiple", "who", holders[0], "n", n)}
	}
	return headline{text: b.sentence("headline.several", holders)}
}

// claimProblem describes why the owner of a granted claim, whose entry is e, cannot release it. The result is empty if
// there is no such reason.
func (b *builder) claimProblem(c view.Claim, e Entry) headline {
	who := b.trace.Name(c.Owner)
	name := i18n.QuoteWord(e.Name)
	owner := b.state.Procs[c.Owner]
	outage := b.outage()

	crashed := owner.Health == trace.Crashed
	orphaned := crashed && !e.Tied // no session, connection or lease will end the claim
	hasTimeLeft := e.Timer != nil && e.Timer.Left > 0
	endsWithConnectionOrSession := c.Open || !c.Leased
	leaseRanOut := b.hasKeys && e.Timer != nil && e.Timer.Left == 0 // but the server has not removed the key yet

	switch {
	case orphaned && outage != "":
		return headline{text: msg.T("headline.orphan.outage", "who", who, "entry", name, "why", outage), alarm: true}
	case orphaned:
		return headline{text: msg.T("headline.orphan", "who", who, "entry", name), alarm: true}
	case crashed && e.Timer != nil && e.Timer.OfSession:
		return headline{text: e.Timer.sessionSentence("headline.session", "who", who)}
	case crashed && hasTimeLeft:
		return headline{text: msg.T("headline.expiring", "who", who, "entry", name, "time", e.Timer.Label)}
	case crashed && endsWithConnectionOrSession:
		return headline{text: msg.T("headline.lingering", "who", who, "entry", b.claimName(c))}
	case leaseRanOut && outage != "":
		return headline{text: msg.T("headline.overdue", "who", who, "why", outage)}
	case leaseRanOut && owner.IsHolder():
		return headline{text: msg.T("headline.due", "who", who)}
	case b.obstacles[c.Owner].Cause == status.Deadlocked:
		return b.deadlock(b.obstacles[c.Owner].Owners)
	}
	return headline{}
}

// deadlock returns the headline for a ring of clients that wait for each other.
func (b *builder) deadlock(ring []trace.Node) headline {
	names := b.clientNames(func(c *Client) bool { return slices.Contains(ring, c.Node) })
	if b.Tree {
		// A watch does not prove that a client is blocked. One that watches its own queue may be a person at a prompt, or
		// a program with several threads.
		return headline{text: b.sentence("headline.cycle", names), alarm: len(names) > 1, ring: names}
	}
	return headline{text: b.sentence("headline.deadlock", names), alarm: true, ring: names}
}

// abortedClaim describes a granted claim that has ended with the database's crash, or returns "".
func (b *builder) abortedClaim() string {
	for _, c := range b.view.Claims() {
		switch {
		case !b.grantsLock(c) || !status.IsAborted(b.state, c):
		case b.isUncommittedRow(c):
			return msg.T("headline.aborted", "who", b.trace.Name(c.Owner))
		default:
			return msg.T("headline.freed", "who", b.trace.Name(c.Owner))
		}
	}
	return ""
}

// isUncommittedRow reports whether a claim proves that there was a transaction. An advisory lock needs none.
func (b *builder) isUncommittedRow(c view.Claim) bool {
	database := view.Masters(b.state)[0]
	return b.state.Keys[trace.KeyID{Server: database, Name: c.Name}].Kind == trace.OpenRow
}

// describeHolders says how the named clients hold the only lock of the run.
func (b *builder) describeHolders(names []string) string {
	holders := b.state.Holders()
	lock := b.state.Procs[holders[0]].LatestHold.Lock
	permits := b.trace.Permits[lock]
	taken := 0
	for _, n := range holders {
		taken += b.state.Procs[n].Holds.Permits(lock, permits)
	}
	switch {
	case b.isSemaphore(lock):
		return b.sentence("headline.permits", names, "taken", taken, "permits", permits)
	case !b.isReadWrite(lock):
		return b.sentence("headline.held", names)
	case len(holders) == 1 && taken == permits:
		return b.sentence("headline.writing", names)
	}
	return b.sentence("headline.reading", names)
}

// countLocks returns the number of different locks that client n holds. Each part of a multi-lock counts as one.
func (b *builder) countLocks(n trace.Node) int {
	locks := map[string]bool{}
	for _, c := range b.view.Claims() {
		if c.Owner == n && c.First && b.state.Procs[n].Holds.Contains(b.trace.LockOf(c.Lock)) {
			locks[c.Lock] = true
		}
	}
	return len(locks)
}

// hasSeveralLocks reports whether the run has more than one lock. A multi-lock is declared as one, but has a queue for
// each of its parts.
func (b *builder) hasSeveralLocks() bool {
	claims := b.view.Claims()
	hasSeveralQueues := len(claims) > 0 && claims[0].Lock != claims[len(claims)-1].Lock // claims are sorted by lock
	return len(b.trace.Permits) > 1 || hasSeveralQueues
}
