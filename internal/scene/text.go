package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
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

// clientSentence formats a message about the named clients. If there are more than maxNamedClients, the message
// contains their number instead of their names.
func clientSentence(key string, names []string, args ...any) string {
	who := i18n.List(names)
	if len(names) > maxNamedClients {
		who = msg.N("clients", len(names))
	}
	return msg.N(key, len(names), append(args, "who", who)...)
}

// headline returns a sentence that describes the most serious problem or, if there is none, names the lock holders. The
// alarm result reports whether the sentence is a warning. The sentence is empty if the run uses no lock.
func (b *builder) headline() (text string, alarm bool) {
	if names := b.clientNames(func(c *Client) bool { return c.Conflict }); len(names) > 0 {
		return clientSentence("headline.conflict", names), true
	}
	if names := b.clientNames(func(c *Client) bool { return c.State == Stale }); len(names) > 0 {
		return clientSentence("headline.stale", names), true
	}
	for _, c := range b.view.Claims() {
		e := b.Entries[b.entries[c.Name]]
		if !c.First || !e.Grants {
			continue
		}
		who := b.trace.Name(c.Owner)
		if crashed := b.state.Procs[c.Owner].Life == trace.Crashed; crashed && !e.Tied {
			return msg.T("headline.orphan", "who", who, "entry", e.Name), true
		} else if crashed && e.Timer != nil && e.Timer.Left > 0 {
			return msg.T("headline.expiring", "who", who, "entry", e.Name, "time", e.Timer.Label), false
		}
		if outage := b.outage(); outage != "" && b.hasKeys && e.Timer != nil && e.Timer.Left == 0 {
			return msg.T("headline.overdue", "who", who, "why", outage), false
		}
		if ring := b.view.Deadlock(c.Owner); ring != nil && b.outage() == "" {
			names := b.clientNames(func(c *Client) bool { return slices.Contains(ring, c.Node) })
			if b.Tree { // a watch does not prove that a client is blocked
				return clientSentence("headline.cycle", names), len(names) > 1
			}
			return clientSentence("headline.deadlock", names), true
		}
	}
	holders := b.clientNames(func(c *Client) bool { return c.State == Holding })
	switch {
	case len(holders) == 0 && !b.hasLock:
		return "", false
	case len(holders) == 0:
		return cmp.Or(b.obstacle(), msg.T("headline.free")), false
	case len(b.state.Holders()) == 0:
		return clientSentence("headline.first", holders), false
	case b.hasSeveralLocks():
		return clientSentence("headline.several", holders), false
	}
	return clientSentence("headline.held", holders), false
}

// hasSeveralLocks reports whether the run has more than one lock. A multi-lock is declared as one, but has a queue for
// each of its parts.
func (b *builder) hasSeveralLocks() bool {
	claims := b.view.Claims()
	return len(b.trace.Places) > 1 || len(claims) > 0 && claims[0].Lock != claims[len(claims)-1].Lock
}

func (b *builder) outlook() string {
	if names := b.clientNames(func(c *Client) bool { return c.Notified }); len(names) > 0 {
		return clientSentence("outlook.notified", names)
	}
	switch obstacle := b.obstacle(); {
	case obstacle == "":
	case obstacle == b.Headline:
		return ""
	default:
		return obstacle
	}
	if names := b.clientNames(func(c *Client) bool { return c.Next }); len(names) > 0 {
		if b.Alarm { // the holder may never release the lock
			return clientSentence("outlook.waiting", names)
		}
		return clientSentence("outlook.next", names)
	}
	return ""
}

// Text describes the scene in sentences, as an alternative to the picture. It describes at most eight entries and
// counts the rest.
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
	for i, e := range s.Entries[:min(len(s.Entries), maxEntries)] {
		if s.Tree {
			e.Name = e.Path
		}
		status(e.Name, e.Label)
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
			case kind == Owns && e.partial:
				key = "text.claims"
			}
			if names = slices.Compact(names); len(names) > 0 {
				lines = append(lines, clientSentence(key, names))
			}
		}
		if e.Timer != nil && e.Timer.Left > 0 {
			lines = append(lines, msg.T("text.timer", "time", e.Timer.Label))
		} else if e.Timer != nil && !s.Tree { // a restarted ZooKeeper server renews every session
			lines = append(lines, msg.T("text.timer.overdue"))
		}
	}
	if more := len(s.Entries) - maxEntries; more > 0 {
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
	if len(s.Messages) > 0 {
		lines = append(lines, msg.N("text.messages", len(s.Messages)))
	}
	lines = append(lines, msg.T("text.counts", "requests", s.Requests, "notifications", s.Notifications))
	return i18n.JoinSentences(lines...)
}

func isEmpty(s string) bool { return s == "" }
