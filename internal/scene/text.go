package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/status"
	"lockstep/trace"
	"lockstep/trace/view"
)

// maxNamedClients is the largest number of clients that a caption lists by name.
const maxNamedClients = 4

func (s *Scene) clientNames(match func(*Client) bool) []string {
	var names []string
	for i := range s.Clients {
		if match(&s.Clients[i]) {
			names = append(names, s.Clients[i].Name)
		}
	}
	return names
}

// namesOf returns the names of the clients whose status satisfies a condition.
func (b *builder) namesOf(match func(status.Client) bool) []string {
	return b.clientNames(func(c *Client) bool { return match(b.statuses[c.Node]) })
}

// clientSentence formats a message about the named clients. If there are more than maxNamedClients, the message
// contains their number instead of their names.
func clientSentence(key string, names []string, args ...any) string {
	who := i18n.List(names)
	if len(names) > maxNamedClients {
		who = msg.N("clients", len(names))
	}
	return msg.N(key, len(names), append(args, "who", who)...)
}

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
		return headline{text: clientSentence("headline.conflict", names), alarm: true}
	}
	if names := b.clientNames(func(c *Client) bool { return c.State == Stale }); len(names) > 0 {
		return headline{text: clientSentence("headline.stale", names), alarm: true}
	}
	if names := b.namesOf(func(c status.Client) bool { return c.Kind == status.Split }); len(names) > 0 {
		return headline{text: clientSentence("headline.split", names, "server", b.trace.Name(b.oldMaster()), "leader", b.trace.Name(view.Masters(b.state)[0])), alarm: true}
	}
	for _, c := range b.view.Claims() {
		e := b.Entries[b.entries[c.Name]]
		if !c.First || !e.Grants {
			continue
		}
		switch problem := b.claimProblem(c, e); {
		case problem.text == "":
		case b.statuses[c.Owner].Kind != status.Crashed || !slices.ContainsFunc(b.statuses, status.Client.Believes):
			return problem
		default: // other clients hold a permit or another lock
			return headline{text: b.holding().text, outlook: problem.text, alarm: problem.alarm}
		}
	}
	return b.holding()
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
		return headline{text: b.vacancy()}
	case len(b.state.Holders()) == 0:
		return headline{text: clientSentence("headline.first", holders)}
	case b.trace.Anonymous():
		return headline{text: clientSentence("headline.unverified", holders)}
	case !b.hasSeveralLocks():
		return headline{text: clientSentence("headline.held", holders)}
	}
	if n := b.countLocks(b.state.Holders()[0]); len(holders) == 1 && n > 1 {
		return headline{text: msg.T("headline.multiple", "who", holders[0], "n", n)}
	}
	return headline{text: clientSentence("headline.several", holders)}
}

// claimProblem describes why the owner of a granted claim, whose entry is e, cannot release it. The result is empty if
// there is no such reason.
func (b *builder) claimProblem(c view.Claim, e Entry) headline {
	who, crashed, outage := b.trace.Name(c.Owner), b.state.Procs[c.Owner].Life == trace.Crashed, b.outage()
	switch {
	case c.Open && b.countCrashedCopies(c) > 0: // the row is removed only when the database restarts
		return headline{text: msg.T(b.crashedDatabaseKey(c), "who", who)}
	case crashed && !e.Tied && outage != "":
		return headline{text: msg.T("headline.orphan.outage", "who", who, "entry", e.Name, "why", outage), alarm: true}
	case crashed && !e.Tied:
		return headline{text: msg.T("headline.orphan", "who", who, "entry", e.Name), alarm: true}
	case crashed && e.Timer != nil && e.Timer.Left > 0:
		return headline{text: msg.T("headline.expiring", "who", who, "entry", e.Name, "time", e.Timer.Label)}
	case crashed && c.Open, crashed && !c.Leased:
		return headline{text: msg.T("headline.lingering", "who", who, "entry", b.claimName(c))}
	case outage != "" && b.hasKeys && e.Timer != nil && e.Timer.Left == 0:
		return headline{text: msg.T("headline.overdue", "who", who, "why", outage)}
	case b.hasKeys && e.Timer != nil && e.Timer.Left == 0 && b.state.Procs[c.Owner].IsHolder(): // the server has not removed the key yet
		return headline{text: msg.T("headline.due", "who", who)}
	}
	if b.obstacles[c.Owner].Cause != status.Deadlocked {
		return headline{}
	}
	names := b.clientNames(func(client *Client) bool { return slices.Contains(b.obstacles[c.Owner].Owners, client.Node) })
	if b.Tree { // a watch does not prove that a client is blocked
		return headline{text: clientSentence("headline.cycle", names), alarm: len(names) > 1, ring: names}
	}
	return headline{text: clientSentence("headline.deadlock", names), alarm: true, ring: names}
}

// crashedDatabaseKey returns the key of the headline for a claim that ends with the database's crash. Only an uncommitted
// row proves that there was a transaction, because an advisory lock needs none.
func (b *builder) crashedDatabaseKey(c view.Claim) string {
	database := view.Masters(b.state)[0]
	if b.state.Keys[trace.KeyKey{Server: database, Name: c.Name}].Kind == trace.OpenRow {
		return "headline.aborted"
	}
	return "headline.freed"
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
	return len(b.trace.Places) > 1 || len(claims) > 0 && claims[0].Lock != claims[len(claims)-1].Lock
}

// outlook returns a sentence about the waiters: who is waking, what keeps them waiting, or who will wake next.
func (b *builder) outlook(above headline) string {
	if names := b.namesOf(func(c status.Client) bool { return c.Kind == status.Waking }); len(names) > 0 {
		return clientSentence("outlook.notified", names)
	}
	if text := cmp.Or(above.outlook, b.oldMasterUsers(), b.stalled()); text != "" {
		return text
	}
	if above.obstacle {
		return ""
	}
	if text := b.obstacle(); text != "" {
		return text
	}
	next := b.clientNames(func(c *Client) bool { return c.Next })
	isFirstButAsleep := func(c Client) bool { return !b.Alarm && c.State == Waiting && b.view.HasLock(c.Node) }
	switch {
	case len(next) == 0, slices.ContainsFunc(b.Clients, isFirstButAsleep):
		return ""
	case b.Alarm: // the holder may never release the lock
		waiting := b.clientNames(func(c *Client) bool { return c.Next || b.statuses[c.Node].Blocked })
		if slices.Equal(waiting, above.ring) {
			return ""
		}
		return clientSentence("outlook.waiting", waiting)
	case !b.hasOneHolder():
		return ""
	}
	return clientSentence("outlook.next", next)
}

// hasOneHolder reports whether only one claim is granted, and its owner has finished acquiring. Otherwise the next
// wakeup depends on which client acts first.
func (b *builder) hasOneHolder() bool {
	granted := slices.DeleteFunc(slices.Clone(b.view.Claims()), func(c view.Claim) bool { return !c.First })
	return len(granted) == 1 && !b.statuses[granted[0].Owner].Requests
}

// Text describes the scene in sentences, as an alternative to the picture. It describes the first eight entries and
// the parents of the queues, and counts the rest.
func (s *Scene) Text() string {
	lines := []string{s.Headline, s.Outlook}
	status := func(name string, facts ...string) {
		if facts = slices.DeleteFunc(facts, isEmpty); len(facts) > 0 {
			lines = append(lines, msg.T("text.status", "name", name, "status", i18n.JoinClauses(facts...)))
		}
	}
	for _, c := range s.Clients {
		if c.Note != "" || c.Token != "" || c.State == Crashed || c.State == Failed {
			status(c.Name, c.Label, c.Note, c.Token)
		}
	}
	const maxEntries = 8
	more := 0
	for i, e := range s.Entries {
		if i >= maxEntries && (s.Tree || !e.parent) {
			more++
			continue
		}
		if s.Tree {
			e.Name = e.Path
		}
		status(e.Name, e.Label)
		lines = append(lines, s.describeEntry(i)...)
	}
	if more > 0 {
		lines = append(lines, msg.N("text.more", more))
	}
	for _, server := range s.Servers {
		status(server.Name, server.Label, server.Note)
	}
	for _, l := range s.Links {
		status(msg.T("text.link", "a", s.Name(l.A), "b", s.Name(l.B)), l.Label)
	}
	for _, w := range s.Writes {
		status(s.Name(w.From), w.Label)
	}
	for _, m := range s.Lost {
		status(msg.T("text.link", "a", s.Name(m.From), "b", s.Name(m.To)), m.Label)
	}
	if len(s.Messages) > 0 {
		lines = append(lines, msg.N("text.messages", len(s.Messages)))
	}
	if s.Release != nil {
		lines = append(lines, msg.T("text.cost", "cost", s.Release))
	}
	if !s.OnlyRelease {
		lines = append(lines, msg.T("text.counts", "requests", s.Requests, "notifications", s.Notifications))
	}
	return i18n.JoinSentences(lines...)
}

// describeEntry returns sentences about the clients and the timer of entry i.
func (s *Scene) describeEntry(i int) (lines []string) {
	e := s.Entries[i]
	for _, kind := range []EdgeKind{Owns, Watches, Suspended, Polls} {
		var names []string
		for _, edge := range s.Edges {
			if edge.Entry == i && edge.Kind == kind {
				names = append(names, s.Clients[edge.Client].Name)
			}
		}
		key := "text." + string(kind)
		switch {
		case kind == Owns && e.unowned:
			key = "text.created"
		case kind == Owns && e.former:
			key = "text.former"
		case kind == Owns && e.partial:
			key = "text.claims"
		case kind == Watches && e.key: // the trace does not record whether a server still has the subscription
			key = "text.awaits"
		}
		if names = slices.Compact(names); len(names) > 0 {
			lines = append(lines, clientSentence(key, names))
		}
	}
	if e.crashedCopies > 0 {
		lines = append(lines, msg.N("text.crashed", e.crashedCopies))
	}
	if e.Timer != nil && e.Timer.Left > 0 {
		lines = append(lines, msg.T("text.timer", "time", e.Timer.Label))
	} else if e.Timer != nil && e.partial {
		lines = append(lines, msg.T("text.timer.partial"))
	} else if e.Timer != nil && !s.Tree { // a restarted ZooKeeper server renews every session
		lines = append(lines, msg.T("text.timer.overdue"))
	}
	return lines
}

func isEmpty(s string) bool { return s == "" }
