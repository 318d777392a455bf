package scene

import (
	"slices"

	"lockstep/trace"
)

// maxWaves is the number of waves that a viewer can follow in one step. Failures can exceed it, because they always play.
const maxWaves = 6

// maxOpenWaves is the number of waves of one kind that a message can still join. Without a limit, a step in which no
// messages travel together, such as a busy loop, would take quadratic time.
const maxOpenWaves = 32

// A Wave is one or more messages that are alike and are played together. It is never empty.
type Wave []Hop

// A topic is a kind of traffic. A lower value says more about the lock.
type topic int

const (
	lockTopic topic = iota // the requests, replies and notifications of the lock and of the account
	serverTopic
	sessionTopic
)

func (h Hop) topic() topic {
	switch class := h.Msg.Class; {
	case class.IsLockTraffic(), class == trace.Access, class == trace.Accessed, h.Stage:
		return lockTopic
	case h.Kind == Peer:
		return serverTopic
	}
	return sessionTopic
}

// IsBackground reports whether the message passes between servers whose protocol is not the subject of the picture.
func (h Hop) IsBackground() bool { return h.Kind == Peer && !h.Stage }

// Fails reports whether the message is lost, or held back by a partition.
func (h Hop) Fails() bool { return h.Fate == Lost || h.Fate == Blocked }

// Arrives reports whether the step shows the message reaching its recipient. A notification on a healthy link does so as
// soon as it is sent, because the scene and the narration then count its recipient as notified.
func (h Hop) Arrives() bool { return h.Fate == Delivered || h.isPromptNotification() }

func (h Hop) isPromptNotification() bool { return h.Kind == Notification && !h.Fails() && !h.hindered }

// isRedundant reports whether playing the message would tell nothing new.
func (h Hop) isRedundant() bool {
	switch {
	case h.isPromptNotification():
		return h.Resumed // the step that sent it has played it
	case h.Fate == Underway:
		return h.Kind != Notification // the step that delivers it will play it
	}
	return h.Fate == Delivered && h.confirms
}

// Waves selects the messages that a step is about, in the order in which to play them. They are its most important kind
// of traffic, and every message that fails.
//
// A step with too many waves shows only one round of what it repeats. That is the first round, unless it lacks lead, the
// client that the narration follows. lead may be [trace.NoNode].
func Waves(hops []Hop, lead trace.Node) []Wave {
	waves := gather(selectHops(hops), (*Hop).travelsWith)
	if len(waves) <= maxWaves {
		return waves
	}
	first := oneRound(waves, 0)
	involvesLead := func(w Wave) bool { return !w.fails() && w.involves(lead) }
	if start := slices.IndexFunc(waves, involvesLead); start >= 0 && !slices.ContainsFunc(first, involvesLead) {
		return oneRound(waves, start)
	}
	return first
}

// Kinds returns one wave for each kind of message in a step, so that every hop is in a wave however long the step is.
func Kinds(hops []Hop) []Wave {
	return gather(hops, func(_, _ *Hop) bool { return true })
}

// selectHops returns the failures, and the informative messages of the most important topic that has any. If there are
// none of either, it settles for redundant messages about the lock, which are then all that happens in the step.
func selectHops(hops []Hop) []Hop {
	keep := func(wanted func(Hop) bool) []Hop {
		return slices.DeleteFunc(slices.Clone(hops), func(h Hop) bool { return !wanted(h) })
	}
	best := sessionTopic
	for _, h := range hops {
		if !h.Fails() && !h.isRedundant() {
			best = min(best, h.topic())
		}
	}
	selected := keep(func(h Hop) bool {
		informative := h.topic() == best && !h.isRedundant()
		return informative || h.Fails()
	})
	if len(selected) == 0 {
		return keep(func(h Hop) bool { return h.topic() == lockTopic })
	}
	return selected
}

// gather adds each hop to the latest wave of alike messages whose first hop it joins, or else starts a wave with it.
func gather(hops []Hop, joins func(h, first *Hop) bool) (waves []Wave) {
	open := map[likeness][]int{} // indexes in waves
next:
	for n := range hops {
		h := &hops[n]
		kind := h.likeness()
		for _, i := range slices.Backward(open[kind]) {
			if joins(h, &waves[i][0]) {
				waves[i] = append(waves[i], *h)
				continue next
			}
		}
		open[kind] = append(open[kind], len(waves))
		if len(open[kind]) > maxOpenWaves {
			open[kind] = open[kind][1:]
		}
		waves = append(waves, Wave{*h})
	}
	return waves
}

// oneRound returns the waves from start up to the first that repeats one of them, and all failures.
func oneRound(waves []Wave, start int) (round []Wave) {
	room := maxWaves
	for _, w := range waves {
		if w.fails() {
			room--
		}
	}
	room = max(room, 1)
	for i, w := range waves {
		repeats := slices.ContainsFunc(round, func(played Wave) bool { return w[0].likeness() == played[0].likeness() })
		switch {
		case w.fails():
			round = append(round, w)
		case i < start:
		case repeats || room == 0:
			room = 0
		default:
			round = append(round, w)
			room--
		}
	}
	return round
}

func (w Wave) fails() bool { return slices.ContainsFunc(w, Hop.Fails) }

func (w Wave) involves(n trace.Node) bool {
	return slices.ContainsFunc(w, func(h Hop) bool { return h.From == n || h.To == n })
}

// A likeness is equal for messages that differ at most in their ends and their data. Background messages all count as
// alike.
type likeness struct {
	isBackground bool

	// The operation.
	class trace.Class
	op    trace.Op
	aim   trace.Purpose
	watch bool

	// The outcome.
	err     string
	fails   bool
	arrives bool
}

func (h *Hop) likeness() likeness {
	if h.IsBackground() {
		return likeness{isBackground: true}
	}
	m := &h.Msg
	return likeness{class: m.Class, op: m.Op, aim: m.Purpose, watch: m.Watch, err: m.Err, fails: h.Fails(), arrives: h.Arrives()}
}

// travelsWith reports whether h is played in the wave that an earlier, alike hop leads. Failures and background
// messages need not be simultaneous, so that a long outage or election takes one wave.
func (h *Hop) travelsWith(earlier *Hop) bool {
	return h.accompanies(earlier) || h.IsBackground() || h.Fails()
}

// accompanies reports whether h was sent before an earlier hop ended, and ends about as soon.
func (h *Hop) accompanies(earlier *Hop) bool {
	return h.sent < earlier.Event && h.end-earlier.end <= min(h.end-h.start, earlier.end-earlier.start)
}
