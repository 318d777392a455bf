package scene

import (
	"cmp"
	"maps"
	"slices"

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
	Joined   bool // [Waves] has joined it with messages of other moments
	Resumed  bool // the message was sent in an earlier step
	Event    int  // the event that delivers or loses the message, or else the end of the step

	sent       int // the Send event
	start, end trace.Time
}

// Hops returns the messages that arrive or are lost between the event numbered from and the cursor, in that order, and
// then those that were sent there and are still in flight. Heartbeats and the opening of a session count only if they
// fail.
func Hops(c *trace.Cursor, from int) (hops []Hop) {
	add := func(send trace.Event, fate Fate, n int, at trace.Time) {
		m := send.Msg
		routine := m.Class.Heartbeat() || m.New && m.Class.ManagesConnection()
		if m.Class == trace.Hangup || m.Class == trace.PeerPing || routine && (fate == Delivered || fate == Underway) {
			return
		}
		hops = append(hops, Hop{From: send.Node, To: send.Peer, Msg: m, Kind: kindOf(&m), Fate: fate, Resumed: send.N < from,
			Event: n, sent: send.N, start: send.At, end: at})
	}
	sentAt := map[int]trace.Time{} // looking each Send up again would decode the trace out of order
	for n := from; n < c.N(); n++ {
		switch e := c.At(n); e.Kind {
		case trace.Send:
			sentAt[n] = e.At
		case trace.Recv, trace.Lost:
			send, fate := trace.Event{N: e.Cause, At: sentAt[e.Cause], Node: e.Peer, Peer: e.Node, Msg: e.Msg}, Delivered
			if e.Cause < 0 { // a recording can lack the Send event
				send.N, send.At = n, e.At
			} else if e.Cause < from {
				send.At = c.At(e.Cause).At
			}
			if e.Kind == trace.Lost {
				fate = Lost
			}
			add(send, fate, n, e.At)
			delete(sentAt, e.Cause)
		}
	}
	for _, n := range slices.Sorted(maps.Keys(c.State().InFlight)) {
		if n < from {
			continue
		}
		send, fate := c.At(n), Underway
		if c.State().Links[trace.NewLinkKey(send.Node, send.Peer)].Cut {
			fate = Blocked
		}
		add(send, fate, c.N(), send.At)
	}
	return hops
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

// Waves divides hops into at most limit runs that can be played one after the other. The messages of a wave were in
// flight together. If that makes too many waves, repeated ones are joined, then those between servers, and then those in
// the middle.
func Waves(hops []Hop, limit int) (waves [][]Hop) {
	for _, h := range hops {
		if last := len(waves) - 1; last >= 0 && h.accompanies(waves[last][0]) {
			waves[last] = append(waves[last], h)
		} else {
			waves = append(waves, []Hop{h})
		}
	}
	if len(waves) > limit {
		waves = joinRepeats(waves)
	}
	betweenServers := func(wave []Hop) bool {
		return !slices.ContainsFunc(wave, func(h Hop) bool { return h.Kind != Peer })
	}
	for i := len(waves) - 1; i > 0 && len(waves) > limit; i-- {
		if betweenServers(waves[i-1]) && betweenServers(waves[i]) {
			waves = slices.Replace(waves, i-1, i+1, joinWaves(waves[i-1], waves[i]))
		}
	}
	if first, end := limit/2, limit/2+len(waves)-limit+1; len(waves) > limit {
		waves = slices.Replace(waves, first, end, joinWaves(waves[first:end]...))
	}
	return waves
}

// joinRepeats keeps the first wave of each kind, and joins the later ones as long as nothing new comes between them.
func joinRepeats(waves [][]Hop) (joined [][]Hop) {
	type kind struct {
		hop  HopKind
		op   trace.Op
		fate Fate
	}
	var runs [][][]Hop
	seen, repeats := map[kind]bool{}, map[kind]int{}
	for _, wave := range waves {
		k := kind{wave[0].Kind, wave[0].Msg.Op, wave[0].Fate}
		if i, ok := repeats[k]; ok {
			runs[i] = append(runs[i], wave)
			continue
		}
		if seen[k] {
			repeats[k] = len(runs)
		} else {
			clear(repeats)
		}
		seen[k], runs = true, append(runs, [][]Hop{wave})
	}
	for _, run := range runs {
		joined = append(joined, joinWaves(run...))
	}
	return joined
}

// joinWaves joins waves into one.
func joinWaves(waves ...[]Hop) []Hop {
	joined := slices.Concat(waves...)
	for i := range joined {
		joined[i].Joined = len(waves) > 1
	}
	return joined
}

// accompanies reports whether h was sent before an earlier hop ended, and ends about as soon.
func (h Hop) accompanies(earlier Hop) bool {
	return h.sent < earlier.Event && h.end-earlier.end <= min(h.end-h.start, earlier.end-earlier.start)
}

// Before returns the scene as it was just before a hop of its step ended, without the arrows of messages in flight.
// It moves c, which must be a cursor of the scene's trace.
func (s *Scene) Before(c *trace.Cursor, h Hop) *Scene {
	c.Seek(h.Event)
	earlier := s.layout.At(c, min(s.from, c.N()))
	earlier.Messages, earlier.ShortNames, earlier.OnlyRelease = nil, s.ShortNames, s.OnlyRelease
	if !s.Tree {
		return earlier
	}
	earlier.addData(c)
	for i, client := range s.Clients { // only the shell knows its holders; see MarkHolder
		owns := slices.ContainsFunc(earlier.Edges, func(e Edge) bool { return e.Kind == Owns && e.Client == i })
		if at := &earlier.Clients[i]; client.State == Stale || client.State == Holding && owns {
			at.State, at.Label, at.Token = client.State, client.Label, cmp.Or(at.Token, client.Token)
		}
	}
	return earlier
}
