package scene

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace/fault"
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
	return sentenceIn(msg.All(), key, names, args...)
}

// sentence is like clientSentence, in the terms of the run's subject.
func (b *builder) sentence(key string, names []string, args ...any) string {
	return sentenceIn(b.words(), key, names, args...)
}

func sentenceIn(words i18n.Messages, key string, names []string, args ...any) string {
	who := i18n.List(names)
	if len(names) > maxNamedClients {
		who = msg.N("clients", len(names))
	}
	return words.N(key, len(names), append(args, "who", who)...)
}

// Text describes the scene in sentences, as an alternative to the picture. It describes the first eight entries and
// the parents of the queues, and counts the rest.
func (s *Scene) Text() string {
	lines := []string{s.Headline, s.Outlook}
	status := func(name string, facts ...string) {
		facts = slices.DeleteFunc(facts, isEmpty)
		if len(facts) > 0 {
			lines = append(lines, msg.T("text.status", "name", name, "status", i18n.JoinClauses(facts...)))
		}
	}
	for _, c := range s.Clients {
		hasDetails := c.Note != "" || c.Token != ""
		hasStopped := c.State == Crashed || c.State == Failed
		if hasDetails || hasStopped {
			status(c.Name, c.Label, c.Note, c.Token)
		}
	}
	const maxEntries = 8
	more := 0
	for i, e := range s.Entries {
		isQueueParent := e.parent && !s.Tree
		if i >= maxEntries && !isQueueParent {
			more++
			continue
		}
		if s.Tree {
			e.Name = e.Path
		}
		contents, _ := e.Contents()
		status(e.Name, e.Label, contents)
		lines = append(lines, s.describeEntry(i)...)
	}
	if len(s.Entries) == 0 && s.Service != "" {
		status(s.Service, s.Vacancy)
	}
	if more > 0 {
		lines = append(lines, msg.N("text.more", more))
	}
	for _, server := range s.Servers {
		status(server.Name, server.Label, server.Clock, server.Note)
	}
	for _, l := range s.Links {
		status(msg.T("text.link", "a", s.Name(l.A), "b", s.Name(l.B)), l.Label)
	}
	for _, w := range s.Writes {
		status(s.Name(w.From), w.LongLabel())
	}
	for _, m := range s.Lost {
		status(msg.T("text.link", "a", s.Name(m.From), "b", s.Name(m.To)), m.LongLabel())
	}
	if !s.calls.IsEmpty() {
		lines = append(lines, i18n.Sentence(s.calls.Text()))
	}
	if len(s.Messages) > 0 {
		lines = append(lines, msg.N("text.messages", len(s.Messages)))
	}
	if s.Omission != nil {
		lines = append(lines, s.Omission[0])
	}
	if s.Release != nil {
		lines = append(lines, msg.T("text.cost", "cost", s.Release))
	}
	if !s.OnlyRelease {
		lines = append(lines, msg.T("text.counts", "requests", story.Thousands(s.Requests), "notifications", story.Thousands(s.Notifications)))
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
		if len(names) > 0 {
			lines = append(lines, clientSentence(e.edgeKey(kind), slices.Compact(names)))
		}
	}
	if e.crashedCopies > 0 {
		lines = append(lines, msg.N("text.crashed", e.crashedCopies))
	}
	switch {
	case e.Timer == nil:
	case e.Timer.OfSession:
		lines = append(lines, e.Timer.sessionSentence("text.session"))
	case e.Timer.Left > 0:
		lines = append(lines, msg.T("text.timer", "time", e.Timer.Label))
	case e.partial:
		lines = append(lines, msg.T("text.timer.partial"))
	default:
		lines = append(lines, msg.T("text.timer.overdue"))
	}
	return lines
}

// sessionSentence formats the message with the given key, or its variant for a timeout that has passed or may pass sooner.
func (t *Timer) sessionSentence(key string, args ...any) string {
	switch {
	case t.Left == 0:
		return msg.T(key+".due", args...)
	case t.isUpperBound:
		key += ".within"
	}
	return msg.T(key, append(args, "time", t.Label)...)
}

// edgeKey returns the key of the sentence about the clients that have an edge of the given kind to the entry.
func (e *Entry) edgeKey(kind EdgeKind) string {
	switch {
	case kind == Owns && e.unowned:
		return "text.created"
	case kind == Owns && e.partial:
		return "text.claims"
	case kind == Watches && e.key: // the trace does not record whether a server still has the subscription
		return "text.awaits"
	}
	return "text." + string(kind)
}

func isEmpty(s string) bool { return s == "" }

// DescribeFault describes a fault in one line, without revealing its consequences.
func DescribeFault(f fault.Fault) string {
	if f.Kind == fault.Delay && f.By == 0 {
		return msg.T("fault.delay.off")
	}
	return msg.T("fault." + strings.ReplaceAll(f.Kind.String(), " ", "."))
}
