package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/hindsight"
	"lockstep/trace"
)

// ShowsHandover reports whether the scene is best told by [Scene.ShowRelease]: its last release has woken a client, and
// nothing is wrong.
func (s *Scene) ShowsHandover() bool { return s.Release != nil && len(s.Release.woken) > 0 && !s.Alarm }

// ShowRelease reduces the scene to the effect of a release, for a comparison of locks. The clients that the release has
// woken so far stay marked, even if they are waiting again. Handover becomes the cost so far, and Release the given
// total.
func (s *Scene) ShowRelease(total *Cost) {
	var woken []int // columns
	for i, c := range s.Clients {
		if s.Release != nil && s.Release.Woke(c.Node) {
			woken = append(woken, i)
			s.Clients[i].Notified = c.State != Holding
		}
	}
	for i, e := range s.Edges {
		if e.Kind == Watches && slices.Contains(woken, e.Client) {
			s.Edges[i].Kind = Notifies
		}
	}
	s.Handover = cmp.Or(s.Release, &Cost{})
	s.Release = total
	s.OnlyRelease = true
	s.Outlook = ""
	s.Messages = nil
	s.Commands = nil
	s.calls = Calls{}
	s.UsesCommands = false
	s.Omission = nil
	if len(woken) > 0 {
		s.Headline = msg.N("release.woke", len(woken))
		return
	}
	waiters := s.clientNames(func(c *Client) bool { return c.State == Waiting })
	s.Headline = msg.N("release.waiting", len(waiters))
}

// Woke reports whether the release has notified a waiter.
func (c *Cost) Woke(n trace.Node) bool { return slices.Contains(c.woken, n) }

// AllNotified returns the number of events after which the servers have sent every notification of the events [from, to).
func AllNotified(t *trace.Trace, from, to int) int {
	cursor := t.Cursor()
	cursor.Seek(to)
	total := cursor.State().Counts.Notices
	cursor.Seek(from)
	for hindsight.State(cursor).Counts.Notices < total {
		cursor.Seek(cursor.N() + 1)
	}
	return cursor.N()
}
