package scene

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/internal/analysis/hindsight"
	"lockstep/trace"
)

// HopKind is the role of a message in a picture.
type HopKind string

// The kinds of hop.
const (
	Request      HopKind = "request"
	Reply        HopKind = "reply"
	Refusal      HopKind = "refusal" // a reply that reports an error
	Notification HopKind = "notification"
	Heartbeat    HopKind = "heartbeat"
	Peer         HopKind = "peer" // a message between servers
)

// Fate says where a message is at the end of a step.
type Fate string

// The fates of a message.
const (
	Delivered Fate = "delivered"
	Lost      Fate = "lost"
	Blocked   Fate = "blocked" // a partition keeps it from its recipient
	Underway  Fate = "underway"
)

// A Hop is the movement of a message during one step.
type Hop struct {
	From, To trace.Node
	Msg      trace.Msg
	Kind     HopKind
	Fate     Fate
	Resumed  bool // the message was sent in an earlier step
	Stage    bool // see [Scene.MarkStages]
	Event    int  // the event that delivers or loses the message, or else the end of the step

	sent       int // the Send event
	start, end trace.Time
	hindered   bool // a notification was sent over a link with a partition or a delay
	confirms   bool // see confirms
}

// Hops returns the messages that arrive or are lost between the event numbered from and the cursor, in that order, and
// then those that were sent there and are still in flight. Heartbeats and the opening of a session count only if they
// fail.
func Hops(c *trace.Cursor, from int) (hops []Hop) {
	history := c.Trace().Cursor()
	setsWatch := map[trace.Node]bool{} // by client, whether its latest request does
	add := func(send trace.Event, fate Fate, n int, at trace.Time) {
		m := send.Msg
		if !isShown(&m, fate) {
			return
		}
		provenAt := hindsight.SentAt(c.Trace(), &send)
		h := Hop{
			From:    send.Node,
			To:      send.Peer,
			Msg:     m,
			Kind:    kindOf(&m),
			Fate:    fate,
			Resumed: provenAt < from,
			Event:   n,
			sent:    min(send.N, provenAt+1),
			start:   send.At,
			end:     at,
		}
		switch h.Kind {
		case Request:
			setsWatch[h.From] = m.Watch
		case Reply:
			h.confirms = confirms(&m, setsWatch[h.To])
		case Notification:
			history.Seek(max(history.N(), send.N)) // never backwards, which is slow
			link := history.State().Links[trace.NewLinkKey(h.From, h.To)]
			h.hindered = link.Partitioned || link.Delay > 0
		}
		hops = append(hops, h)
	}
	sentAt := map[int]trace.Time{} // looking each Send up again would decode the trace out of order
	for n := from; n < c.N(); n++ {
		switch e := c.At(n); e.Kind {
		case trace.Send:
			sentAt[n] = e.At
		case trace.Recv, trace.Lost:
			send := trace.Event{N: e.Cause, At: sentAt[e.Cause], Node: e.Peer, Peer: e.Node, Msg: e.Msg}
			if e.Cause < 0 { // a recording can lack the Send event
				send.N, send.At = n, e.At
			} else if e.Cause < from {
				send.At = c.At(e.Cause).At
			}
			fate := Delivered
			if e.Kind == trace.Lost {
				fate = Lost
			}
			add(send, fate, n, e.At)
			delete(sentAt, e.Cause)
		}
	}
	for _, n := range slices.Sorted(maps.Keys(hindsight.State(c).InFlight)) {
		if n < from {
			continue
		}
		send := c.At(n)
		if hindsight.SentAt(c.Trace(), &send) < from {
			continue
		}
		fate := Underway
		if c.State().Links[trace.NewLinkKey(send.Node, send.Peer)].Partitioned {
			fate = Blocked
		}
		add(send, fate, c.N(), send.At)
	}
	return hops
}

// isShown reports whether a message with the given fate is a hop.
func isShown(m *trace.Msg, fate Fate) bool {
	opensSession := m.New && m.Class.ManagesConnection()
	switch {
	case m.Class == trace.Hangup, m.Class == trace.PeerPing:
		return false
	case m.Class.Heartbeat(), opensSession: // routine, unless it fails
		return fate == Lost || fate == Blocked
	}
	return true
}

func kindOf(m *trace.Msg) HopKind {
	switch m.Class {
	case trace.Request, trace.Open, trace.Close, trace.Upkeep, trace.Access:
		return Request
	case trace.Notice:
		return Notification
	case trace.Ping, trace.Pong:
		return Heartbeat
	case trace.Peer:
		return Peer
	}
	if m.Err != "" {
		return Refusal
	}
	return Reply
}

// confirms reports whether a successful reply says only what the picture shows anyway: that a znode is deleted, a watch
// is set or a balance is written. The reply to an exists request without a watch is an answer, as in a lock's holds.
func confirms(reply *trace.Msg, setsWatch bool) bool {
	switch {
	case reply.Class == trace.Accessed:
		return reply.Op == trace.Set
	case reply.Class != trace.Reply || reply.IsCommand():
		return false
	case reply.Op == trace.Exists:
		return setsWatch
	}
	return reply.Op == trace.Delete
}

// Moment returns the number of events after which the message is best seen travelling: just before it ends or, for a
// notification, just before its recipient counts as notified.
func (h Hop) Moment() int {
	if h.Kind == Notification && !h.Resumed {
		return h.sent
	}
	return h.Event
}

// Before returns the scene as it was before an event of its step, without the arrows of messages. It moves c, which must
// be a cursor of the scene's trace.
func (s *Scene) Before(c *trace.Cursor, event int) *Scene {
	c.Seek(event)
	earlier := s.layout.At(c, min(s.from, c.N()))
	earlier.Messages, earlier.Writes, earlier.Lost = nil, nil, nil
	earlier.UsesCommands = s.UsesCommands
	earlier.ShortNames = s.ShortNames
	if s.Handover != nil {
		earlier.ShowRelease(s.Handover)
	}
	if !s.Tree || s.IsRecipeTree() {
		return earlier
	}
	earlier.addData(c)
	for i, client := range s.Clients { // only the shell knows its holders; see MarkHolder
		ownedEntry := slices.ContainsFunc(earlier.Edges, func(e Edge) bool { return e.Kind == Owns && e.Client == i })
		alreadyHeld := client.State == Holding && ownedEntry
		if alreadyHeld || client.State == Stale {
			then := &earlier.Clients[i]
			then.State = client.State
			then.Label = client.Label
			then.Token = cmp.Or(then.Token, client.Token)
		}
	}
	return earlier
}
