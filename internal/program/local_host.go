package program

import (
	"context"
	"sync"
	"time"

	"lockstep/internal/zookeeper/zkserver"
)

// This file runs the clients of one run as goroutines of this process.

const (
	// messageTime is the virtual time that a client gets to react to a message. It gives each request its own instant, and
	// keeps a client that never pauses from stopping the clock.
	messageTime = time.Millisecond

	// closeTime is how long a client gets to close itself. go-zookeeper waits for a second.
	closeTime = 2 * time.Second
)

// A localHost is the part of a host that only a Go test has.
type localHost struct {
	processes []*localProcess
	server    *zkserver.Manual // nil for an in-memory one
	start     time.Time
	waitIdle  func() // nil in real time; see [VirtualTime]
}

// newLocalHost returns a host with a process for each of n clients.
func newLocalHost(ctx context.Context, l *localHost, open Opener, n int, fail func(error)) *host {
	h := &host{local: l}
	l.start = time.Now()
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	h.cancel = cancel
	for i := range n {
		p := newLocalProcess(ctx, h, clientName(i), open, fail)
		l.processes = append(l.processes, p)
		h.processes = append(h.processes, p)
	}
	if !h.isVirtual() {
		go func() { // like the pings of a child, this clock slows down on a busy machine
			for running.Err() == nil {
				time.Sleep(tick)
				h.clock.Add(1)
			}
		}()
	}
	return h
}

func (h *host) isVirtual() bool { return h.local != nil && h.local.waitIdle != nil }

// awaitIdle waits, in virtual time, until no goroutine of a client can run.
func (h *host) awaitIdle() {
	if h.isVirtual() {
		h.local.waitIdle()
	}
}

// awaitReaction lets a client react to a message before the next one reaches it, if time is virtual.
func (h *host) awaitReaction() {
	if h.isVirtual() {
		time.Sleep(messageTime)
		h.local.waitIdle()
	}
}

// stopLocal gives the clients time to close themselves, and then ends their connections.
func (h *host) stopLocal() {
	h.cancel()
	var wg sync.WaitGroup
	for _, p := range h.local.processes {
		wg.Go(p.stop)
	}
	wg.Wait()
	h.awaitReaction()
}
