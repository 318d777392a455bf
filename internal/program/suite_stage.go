package program

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file lets the script of a Go test choose the calls and the faults of a run.

// A Stage is a run that a script directs. Its messages pass in a random order, and only during [Stage.RunUntil].
type Stage struct {
	run     *run
	rng     *rand.Rand
	timeout time.Duration // of a session
	links   []stagedLink  // by client
}

// A stagedLink holds the faults of a client's network.
type stagedLink struct {
	cutAt      time.Time // zero unless the client is partitioned
	hasExpired bool      // during that partition
	delay      time.Duration
	drop       *fault.Fault // that waits for its request, or nil
}

// ErrCannotStage is the cause of the error of a fault that no [Stage] can inject.
var ErrCannotStage = errors.New("a lock with goroutines cannot be paused or restarted, and its servers cannot fail")

// Script opens some clients, whose sessions have the given timeout, and calls direct. Then it ends the partitions, and lets each
// waiter have its turn. If direct ends its goroutine, the run goes on.
func (s *Suite) Script(ctx context.Context, clients int, seed uint64, timeout time.Duration, direct func(*Stage)) (*Trial, error) {
	if s.broken != nil {
		return s.broken, nil
	}
	ch := s.newChecker(clients)
	r, err := s.host(ctx, ch, timeout, func(ctx context.Context, h *host) *run {
		r := ch.newRun(ctx, h, s.pace(ch))
		defer r.close()
		for i := range clients {
			r.replay(step{client: i, action: open})
		}
		st := &Stage{run: r, rng: rand.New(rand.NewPCG(seed, 0)), timeout: timeout, links: make([]stagedLink, clients)}
		if !r.over() {
			done := make(chan struct{})
			go func() {
				defer close(done)
				direct(st)
			}()
			<-done
		}
		for _, c := range r.clients {
			st.heal(c)
			c.rounds = 0
		}
		r.complete(plainStrategy(), len(r.steps))
		return r
	})
	if err != nil {
		return nil, err
	}
	v, err := s.violationOf(ctx, r)
	if err == nil && v != nil {
		err = s.checkIndependence(ctx)
	}
	return s.describe(r, v), err
}

// Trace returns the trace so far.
func (st *Stage) Trace() *trace.Trace { return st.run.server.Trace() }

// IsOver reports whether the run has ended early, as it does at a violation.
func (st *Stage) IsOver() bool { return st.run.over() }

// Acquire has an idle client call acquire. Clients count from 0.
func (st *Stage) Acquire(client int) { st.run.apply(step{client: client, action: acquire}) }

// Release has a holder call release.
func (st *Stage) Release(client int) { st.run.apply(step{client: client, action: release}) }

// Inject injects a fault or a recovery.
func (st *Stage) Inject(f fault.Fault) error {
	r := st.run
	i := slices.IndexFunc(r.clients, func(c *client) bool { return c.name == f.Node })
	switch {
	case strings.HasPrefix(f.Node, "zk"), f.Peer != "" && f.Peer != "zk":
		return fmt.Errorf("%v: %w", f, ErrCannotStage)
	case i < 0:
		return fmt.Errorf("%v: there is no client %q", f, f.Node)
	}
	c, link := r.clients[i], &st.links[i]
	switch f.Kind {
	case fault.Crash:
		r.apply(step{client: i, action: crash})
	case fault.Expire:
		r.apply(step{client: i, action: expire})
	case fault.Disconnect:
		r.apply(step{client: i, action: disconnect})
	case fault.DropRequest, fault.DropReply:
		link.drop = &f
	case fault.Delay:
		link.delay = f.By
	case fault.Cut:
		st.cut(c)
	case fault.Heal:
		st.heal(c)
	default:
		return fmt.Errorf("%v: %w", f, ErrCannotStage)
	}
	return nil
}

func (st *Stage) cut(c *client) {
	if link := &st.links[c.Index]; link.cutAt.IsZero() {
		link.cutAt = time.Now()
		link.hasExpired = false
		st.run.observe(c, judge.Event{Kind: judge.Disconnect, Msg: c.next()}) // the library will give its connection up
		st.setPartition(c, fault.Cut)
	}
}

func (st *Stage) heal(c *client) {
	if link := &st.links[c.Index]; !link.cutAt.IsZero() {
		link.cutAt = time.Time{}
		c.reconnecting = !c.connected()
		st.setPartition(c, fault.Heal)
		st.run.touch(c)
		st.run.resetStall()
	}
}

// setPartition applies [fault.Cut] or [fault.Heal] to a client's connections and to the trace.
func (st *Stage) setPartition(c *client, kind fault.Kind) {
	r := st.run
	r.server.Record(trace.Event{Kind: trace.Fault, Node: c.node, Fault: kind})
	st.Trace().SetLink(trace.NewLinkKey(c.node, st.Trace().Server()), trace.Link{Partitioned: kind == fault.Cut})
	r.host.local.processes[c.Index].port.cut(kind == fault.Cut)
}

// RunUntil passes messages until a condition holds, the limit has passed or the run is over. It reports whether the condition holds.
func (st *Stage) RunUntil(condition func() bool, limit time.Duration) bool {
	r := st.run
	end := time.Now().Add(limit)
	for {
		var due []step
		r.wait(func() bool {
			due = st.dueSteps()
			return len(due) > 0 || condition() || !time.Now().Before(end)
		})
		releases := slices.IndexFunc(due, func(s step) bool { return s.action == release })
		switch {
		case r.over():
			return false
		case releases >= 0: // first, so that the script does not take its client for a holder
			r.apply(due[releases])
		case condition():
			return true
		case !time.Now().Before(end):
			return false
		default:
			st.take(due[st.rng.IntN(len(due))])
		}
	}
}

// dueSteps returns the next step of each client that has one now.
func (st *Stage) dueSteps() (due []step) {
	for _, c := range st.run.clients {
		link := st.links[c.Index]
		can := func(a action) bool { return st.run.can(step{client: c.Index, action: a}) }
		var next action
		switch {
		case c.Crashed:
		case !link.cutAt.IsZero():
			if !link.hasExpired && time.Since(link.cutAt) >= st.timeout {
				next = expire
			}
		case can(release) && c.Stale && c.Told: // an application stops its work when it learns of the expiry
			next = release
		case time.Since(c.activeTime) < link.delay:
		case can(deliver):
			next = deliver
		case can(serve):
			next = serve
		case can(lapse):
			next = lapse
		}
		if next != noAction {
			due = append(due, step{client: c.Index, action: next})
		}
	}
	return due
}

// take takes a step that is due, or injects the fault that has been waiting for it.
func (st *Stage) take(s step) {
	r, link := st.run, &st.links[s.client]
	c := r.clients[s.client]
	switch m := c.next(); {
	case s.action == expire:
		link.hasExpired = true
	case s.action != serve:
	case link.drop != nil && m.Class == trace.Request && (link.drop.Operation == "" || link.drop.Operation == m.Op.String()):
		s.op = m.Op
		s.action = loseReply
		if link.drop.Kind == fault.DropRequest {
			s.action = loseRequest
		}
		link.drop = nil
		r.showOutput = true // a script is not replayed, so the line of this request must be found now
		defer func() { r.showOutput = false }()
	case link.delay > 0:
		s.action = serveLate
		defer r.touch(c)
	}
	r.apply(s)
	r.throttle()
}

// Settled reports whether no message is in flight, and no client is likely to send one soon.
func (st *Stage) Settled() bool {
	return !slices.ContainsFunc(st.run.clients, func(c *client) bool {
		isReachable := !c.Crashed && st.links[c.Index].cutAt.IsZero()
		hasMessage := c.awaitsReply() || c.held(trace.Notice) > 0
		return isReachable && (hasMessage || st.run.reacting(c))
	})
}
