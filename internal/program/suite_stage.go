package program

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file lets the script of a Go test choose the calls and the faults of a run.

// A Stage is a run that a script directs. Its messages pass in a random order, and only during [Stage.RunUntil].
type Stage struct {
	run   *run
	rng   *rand.Rand
	links []stagedLink // by client
}

// A stagedLink holds the faults of a client's network.
type stagedLink struct {
	expiresAt   time.Time // zero unless the client is partitioned, and its sessions are still open
	delay       time.Duration
	drop        *fault.Fault // that waits for its request, or nil
	questioning questioning
}

// ErrCannotStage is the cause of the error of a fault that no [Stage] can inject.
var ErrCannotStage = errors.New(`a script cannot pause or restart a lock with goroutines, or fail one server; ` +
	`"crash zk" and "restart zk" stage an outage of all servers`)

// Script opens some clients, whose sessions have the given timeout, and calls direct. Then it ends the faults, and lets each
// waiter have its turn. If direct ends its goroutine, the run goes on.
func (s *Suite) Script(ctx context.Context, clients int, seed uint64, timeout time.Duration, direct func(*Stage)) (*Trial, error) {
	if s.broken != nil {
		return s.broken, nil
	}
	ch := s.newChecker(clients)
	p := s.pace(ch)
	p.sessionTimeout = timeout
	r, err := s.host(ctx, ch, func(ctx context.Context, h *host) *run {
		r := ch.newRun(ctx, h, p)
		defer r.close()
		for i := range clients {
			r.replay(step{client: i, action: open})
		}
		st := &Stage{run: r, rng: rand.New(rand.NewPCG(seed, 0)), links: make([]stagedLink, clients)}
		if !r.over() {
			done := make(chan struct{})
			go func() {
				defer close(done)
				direct(st)
			}()
			<-done
		}
		st.endFaults()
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

// endFaults ends the outage and the partitions, once the holders that have lost the lock have had their time to notice.
func (st *Stage) endFaults() {
	r := st.run
	st.setOutage(false)
	st.RunUntil(func() bool { return !slices.ContainsFunc(r.clients, st.awaitsVerdict) }, maxUsualTimeout+r.Patience)
	for _, c := range r.clients {
		st.heal(c)
		c.rounds = 0
	}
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
	case f.Node == "zk" && (f.Kind == fault.Crash || f.Kind == fault.Restart):
		st.setOutage(f.Kind == fault.Crash)
		return nil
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
	if !c.IsCut {
		st.links[c.Index].expiresAt = time.Now().Add(st.run.sessionTimeout)
		st.run.cut(c)
	}
}

func (st *Stage) heal(c *client) {
	if c.IsCut {
		st.links[c.Index].expiresAt = time.Time{}
		st.run.heal(c)
	}
}

// setOutage begins or ends an outage. No session expires during one, and a server that starts gives each a full timeout.
func (st *Stage) setOutage(isOn bool) {
	r := st.run
	switch {
	case isOn == r.downtime.isOn:
	case isOn:
		r.beginOutage(step{action: outage}, time.Time{})
	default:
		r.endOutage()
		for i := range st.links {
			if link := &st.links[i]; !link.expiresAt.IsZero() {
				link.expiresAt = time.Now().Add(r.sessionTimeout)
			}
		}
	}
}

// RunUntil passes messages until a condition holds, the limit has passed or the run is over. It reports whether the condition holds.
func (st *Stage) RunUntil(condition func() bool, limit time.Duration) bool {
	r := st.run
	end := time.Now().Add(limit)
	for {
		var due []step
		r.wait(func() bool {
			due = st.dueSteps()
			return len(due) > 0 || condition() || !time.Now().Before(end) || slices.ContainsFunc(r.clients, st.isQuestionDue)
		})
		questioned := slices.IndexFunc(r.clients, st.isQuestionDue)
		releases := slices.IndexFunc(due, func(s step) bool { return s.action == release })
		switch {
		case r.over():
			return false
		case questioned >= 0:
			st.question(r.clients[questioned])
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
		case c.Crashed, st.run.downtime.isOn:
		case c.IsCut:
			if !link.expiresAt.IsZero() && !time.Now().Before(link.expiresAt) {
				next = expire
			}
		case can(release) && st.knowsOfLoss(c): // an application then stops its work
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
		link.expiresAt = time.Time{}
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
		hasMessage := !c.IsCut && (c.awaitsReply() || c.held(trace.Notice) > 0)
		isAboutToRelease := c.In(trace.Holding) && c.Stale && c.Told
		return !c.Crashed && (hasMessage || isAboutToRelease || st.run.reacting(c))
	})
}
