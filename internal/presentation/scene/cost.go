package scene

import (
	"slices"
	"sort"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A Cost counts the messages that it takes to hand a lock over: from the start of a release until the next client holds
// the lock and the other woken clients are waiting again.
type Cost struct {
	Notifications int `json:"notifications"`
	Requests      int `json:"requests"`

	woken   []trace.Node // the waiters that were notified
	isFinal bool
}

// ReleaseCost returns the cost of the last release before the cursor, as far as it has been paid. It returns nil if
// there is no release within maxLookBackEvents events, or if no client was waiting for it.
//
// It counts the requests of the releasing client, of the clients that it wakes, and of the attempt that wins the lock. A
// poll that fails would have been sent anyway.
func ReleaseCost(c *trace.Cursor) *Cost {
	release, ok := lastRelease(c, c.N()-maxLookBackEvents)
	if !ok {
		return nil
	}
	h := newHandover(c, release)
	if onlyReleaser := len(h.involved) == 1; onlyReleaser {
		return nil
	}
	for e := range hindsight.Events(c, release+1, c.N()) {
		if h.isOver() {
			break
		}
		h.count(&e)
	}
	h.cost.isFinal = h.isOver()
	return h.cost
}

// IsFinal reports whether the handover is over. Until then, c is only a part of what the release costs.
func (c Cost) IsFinal() bool { return c.isFinal }

// A handover adds up the cost of one release, event by event.
type handover struct {
	cost     *Cost
	releaser trace.Node
	acquired bool // a waiter has taken the lock

	// involved holds the clients whose part is not finished, each with the requests of its current attempt. Those count
	// only if the attempt wins the lock.
	involved map[trace.Node]int
	woken    map[trace.Node]bool // the involved clients that have been notified; all their requests count
}

// newHandover returns the handover that begins at the event numbered release. It involves the releasing client and the
// clients that are then acquiring the same lock.
func newHandover(c *trace.Cursor, release int) *handover {
	releaser := c.At(release).Node
	h := &handover{cost: &Cost{}, releaser: releaser, involved: map[trace.Node]int{releaser: 0}, woken: map[trace.Node]bool{}}
	start := c.Trace().Cursor()
	start.Seek(release + 1)
	procs := start.State().Procs
	for n, p := range procs {
		if p.Phase == trace.Acquiring && p.LatestHold.Lock == procs[releaser].LatestHold.Lock {
			h.involved[trace.Node(n)] = 0
		}
	}
	return h
}

func (h *handover) involves(n trace.Node) bool {
	_, ok := h.involved[n]
	return ok
}

// isOver reports whether the lock has a new holder and the other woken clients are waiting again, or no client is left.
func (h *handover) isOver() bool {
	settled := h.acquired && len(h.woken) == 0
	return settled || len(h.involved) == 0
}

// count adds the cost of an event, and dismisses its client if the event finishes that client's part.
func (h *handover) count(e *trace.Event) {
	if e.Kind == trace.Send && e.Msg.Class == trace.Notice {
		h.countNotification(e.Peer)
	}
	n := e.Node
	if !h.involves(n) {
		return
	}
	finished := false
	switch {
	case e.Kind == trace.Send && e.Msg.Class == trace.Request:
		h.countRequest(n)
	case e.Kind == trace.Wait && n != h.releaser:
		failedAfterRelease := !h.involves(h.releaser) && h.involved[n] > 0
		finished = h.woken[n] || failedAfterRelease
		h.involved[n] = 0 // the attempt has failed
	}
	for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		if p.Node != n {
			continue
		}
		if p.New.Phase != p.Old.Phase || p.New.Health == trace.Crashed {
			finished = true
		}
		if p.Acquires() {
			h.acquired = true
			h.cost.Requests += h.involved[n]
		}
	}
	if finished {
		delete(h.involved, n)
		delete(h.woken, n)
	}
}

// countNotification counts a notification that wakes a waiter, or that is sent to anyone while the release is in progress.
func (h *handover) countNotification(to trace.Node) {
	switch {
	case h.involves(to):
		h.cost.Notifications++
		h.cost.woken = append(h.cost.woken, to)
		h.woken[to] = true
	case h.involves(h.releaser):
		h.cost.Notifications++
	}
}

func (h *handover) countRequest(from trace.Node) {
	if causedByRelease := from == h.releaser || h.woken[from]; causedByRelease {
		h.cost.Requests++
	} else {
		h.involved[from]++
	}
}

// lastRelease returns the last event before the cursor at which a release began, if it is later than the event after.
func lastRelease(c *trace.Cursor, after int) (event int, ok bool) {
	landmarks := c.Trace().Summary().Landmarks
	past := sort.Search(len(landmarks), func(i int) bool { return landmarks[i].Event >= c.N() })
	for _, landmark := range slices.Backward(landmarks[:past]) {
		if landmark.Event <= after {
			break
		}
		if landmark.Kind == trace.ReleasedMark {
			return landmark.Event, true
		}
	}
	return 0, false
}

// String describes the cost in the display language.
func (c Cost) String() string {
	counts := i18n.JoinItems(
		msg.N("cost.notifications", c.Notifications, "n", story.Thousands(c.Notifications)),
		msg.N("cost.requests", c.Requests, "n", story.Thousands(c.Requests)))
	if !c.isFinal {
		return msg.T("cost.partial", "counts", counts)
	}
	return msg.T("cost", "counts", counts)
}
