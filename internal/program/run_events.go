package program

import (
	"cmp"
	"math"
	"net"
	"slices"
	"time"
)

// This file passes what the clients do to the run's goroutine.

// An event is something that a client has done.
type event struct {
	from   origin
	handle func()
}

// An origin is a source of events that keeps their order. In virtual time, many events occur at the same instant, and their
// origins decide their order, so that the order of the goroutines does not.
type origin struct {
	client  int
	channel int // the number of a connection, or math.MaxInt for the client's calls
}

// callsOf returns the origin of a client's answers. They come last, because a call sends its requests before it returns.
func callsOf(c *client) origin { return origin{c.Index, math.MaxInt} }

// connectionOf returns the origin of the frames of a connection. c is nil if the client is not known yet.
func connectionOf(c *client, nc net.Conn) origin {
	if end, isLocal := nc.(*serverEnd); isLocal {
		return origin{c.Index, end.number}
	}
	return origin{}
}

func byOrigin(a, b event) int {
	return cmp.Or(a.from.client-b.from.client, cmp.Compare(a.from.channel, b.from.channel))
}

// post queues f for the run's goroutine. It reports whether the run is still in progress.
func (r *run) post(from origin, f func()) bool {
	select {
	case <-r.done:
		return false
	default:
	}
	select {
	case r.events <- event{from, f}:
		return true
	case <-r.done:
		return false
	}
}

// wait handles events until the condition holds or the run is over.
func (r *run) wait(until func() bool) {
	for pause := r.grace; ; {
		r.handleEvents()
		if err := r.server.Err(); err != nil {
			r.abandon(err.Error())
		}
		r.endOutageIfDue()
		r.serveBackground()
		r.observeExits()
		r.observeTick()
		for r.seen.NeedsSurvey() && !r.surveying && !r.over() {
			r.survey(r.clients[0], 0)
		}
		if r.over() || until() {
			return
		}
		select {
		case e := <-r.events:
			r.arrived = append(r.arrived, e)
			pause = r.grace
		case <-time.After(pause):
			pause = tick
		}
	}
}

// handleEvents handles the events that have arrived so far.
func (r *run) handleEvents() {
	r.host.awaitIdle()
	for range len(r.events) {
		r.arrived = append(r.arrived, <-r.events)
	}
	if r.host.isVirtual() {
		slices.SortStableFunc(r.arrived, byOrigin)
	}
	for len(r.arrived) > 0 && !r.over() {
		e := r.arrived[0]
		r.arrived = r.arrived[1:]
		e.handle()
	}
}
