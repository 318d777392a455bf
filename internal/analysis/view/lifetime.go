package view

import (
	"math"
	"sort"
	"time"

	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file reads from a trace what kept each session and lease alive, and how it ended.
//
// A trace records only a session's deadline, which the server has rounded up to a tick. The moment from which the timeout runs
// follows from the messages that the server received. Every countdown and lifeline takes it from here, so that they agree.

// MaxLifetimeEvents limits the index to the start of a long run, so that no key press has to wait for a pass over all of it.
const MaxLifetimeEvents = 100_000

// Never is the number of an event that has not occurred.
const Never = math.MaxInt

// An Instant is an event and its time.
type Instant struct {
	Event int
	At    trace.Time
}

func (p Instant) event() int { return p.Event }

// A Contact is a message of a session that a server has received, or a write that has set a lease.
type Contact struct {
	Instant
	IsKeepAlive bool // a heartbeat, or the renewal of a lease
}

// An ExpiryTimer is one start of a timeout. The next start replaces it.
type ExpiryTimer struct {
	Instant
	Length   time.Duration
	Deadline trace.Time // when the server acts on it, which for a session is the tick after Due
}

// Due returns the time at which the timeout has passed.
func (t ExpiryTimer) Due() trace.Time { return min(t.At.Add(t.Length), t.Deadline) }

// A ClientFault is a crash, pause or partition of a client, or its recovery from one.
type ClientFault struct {
	Instant
	Kind fault.Kind
}

// An EndReason says how a session or lease has ended.
type EndReason uint8

const (
	NotEnded EndReason = iota
	Closed             // a session was closed, or a key was deleted, replaced or made permanent
	TimedOut
	Forced // a fault expired the session without waiting for its timeout
)

// A Lifetime is one session, or one client's lease on a key or row. Each list is in the order of the events.
type Lifetime struct {
	Client  trace.Node // NoNode for a key that has no token
	Session int64      // 0 for a lease
	Key     string     // "" for a session

	Contacts []Contact     // the first one begins the lifetime
	Timers   []ExpiryTimer // not empty
	Faults   []ClientFault

	Ending EndReason
	End    Instant
	// IsEndInferred is set if the expiry was deduced from its effects, so that it happened at End.At or before.
	IsEndInferred bool
	ForcedBy      int // the fault that orders the expiry, or Never

	Next *Lifetime // the client's next session, or its next lease on the key
}

// Start returns the event that begins the lifetime.
func (l *Lifetime) Start() Instant { return l.Contacts[0].Instant }

// Timer returns the latest start of the timeout.
func (l *Lifetime) Timer() ExpiryTimer { return l.Timers[len(l.Timers)-1] }

// LastContact returns the latest contact.
func (l *Lifetime) LastContact() Contact { return l.Contacts[len(l.Contacts)-1] }

// UpTo returns the lifetime as the first n events show it. They must include its start.
func (l *Lifetime) UpTo(n int) Lifetime {
	past := *l
	past.Contacts = upTo(l.Contacts, n)
	past.Timers = upTo(l.Timers, n)
	past.Faults = upTo(l.Faults, n)
	if l.End.Event >= n {
		past.Ending = NotEnded
		past.End = Instant{}
		past.IsEndInferred = false
	}
	if l.ForcedBy >= n {
		past.ForcedBy = Never
	}
	if l.Next != nil && l.Next.Start().Event >= n {
		past.Next = nil
	}
	return past
}

func upTo[P interface{ event() int }](points []P, n int) []P {
	return points[:sort.Search(len(points), func(i int) bool { return points[i].event() >= n })]
}

// Lifetimes holds the lifetimes in the first [MaxLifetimeEvents] events of a trace. It is immutable.
type Lifetimes struct {
	// All is ordered by start. It omits keys that several servers store, because each copy has its own lease.
	All []*Lifetime
	// FirstServerFault is the first fault of a server or between servers, or Never.
	FirstServerFault int

	events   int
	sessions map[int64]*Lifetime
}

var lifetimeCache traceindex.Cache[*Lifetimes]

// LifetimesOf returns the index of a trace, which must keep its events.
func LifetimesOf(t *trace.Trace) *Lifetimes {
	events := min(t.Len(), MaxLifetimeEvents)
	return lifetimeCache.Update(t, func(x **Lifetimes) {
		if *x == nil || (*x).events != events {
			*x = readLifetimes(t, events)
		}
	})
}
