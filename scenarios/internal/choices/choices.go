// Package choices lists the faults and events that are possible at a point of a run.
package choices

import (
	"cmp"
	"slices"
	"time"

	"lockstep/fakezk"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// With more than fewProcesses clients, faults are offered only for holders and a few waiting or faulty clients.
const (
	fewProcesses = 6
	firstWaiters = 2
	someBroken   = 4
)

func (m *Moment) manyClients() bool { return len(m.config.Clients) > fewProcesses }

// Relevant returns the nodes to offer faults for, most instructive first. It includes those named in follow.
func (m *Moment) Relevant(follow []string) []trace.Node {
	var broken, rest, servers []trace.Node
	for i, info := range m.world.Trace().Nodes {
		switch n, p := trace.Node(i), m.state.Procs[i]; {
		case n == m.servers.Leader:
			servers = slices.Insert(servers, 0, n)
		case info.Role == trace.Server:
			servers = append(servers, n)
		case p.Health != trace.Alive || m.linkOf(n) != (trace.Link{}):
			broken = append(broken, n)
		case p.Phase != trace.NotStarted && p.Phase != trace.Done:
			rest = append(rest, n)
		}
	}
	waiters := m.queue
	if m.manyClients() {
		waiters = waiters[:min(firstWaiters, len(waiters))]
		broken = broken[:min(someBroken, len(broken))]
		rest = nil
	}
	var followed []trace.Node
	for _, name := range follow {
		if n, ok := m.world.Trace().NodeNamed(name); ok {
			followed = append(followed, n)
		}
	}
	var all []trace.Node
	for _, n := range slices.Concat(m.state.Holders(), waiters, followed, broken, rest, servers) {
		if !slices.Contains(all, n) {
			all = append(all, n)
		}
	}
	return all
}

// Faults returns the faults that can be injected at a node.
func (m *Moment) Faults(n trace.Node) (faults []fault.Fault) {
	server := m.isServer(n)
	for _, kind := range fault.Menu() {
		f := fault.Fault{Kind: kind, Node: m.name(n), By: kind.Spec().Amount}
		if server && kind.ClientOnly() || !m.observable(n, f) || m.world.Can(f) != nil {
			continue
		}
		switch {
		case kind != fault.Delay:
		case m.linkOf(n).Delay > 0:
			f.By = 0 // removes the delay
		case !server:
			f.By = m.clientDelay()
			if f.By == 0 {
				continue
			}
		}
		faults = append(faults, f)
	}
	return faults
}

// clientDelay returns a delay that makes a client slow without making it time out, or 0 if the network is already too
// slow for that.
func (m *Moment) clientDelay() time.Duration {
	timing, _ := m.service.Timing(m.config)
	roundTrip := timing.Timeout / 3 // the time that a heartbeat, or the renewal of a lease, has to complete
	if m.service.Sessions {
		roundTrip = min(roundTrip, fakezk.MaxReconnectDelay/2) // the limit for one connection attempt
	} else {
		roundTrip = min(roundTrip, m.config.RequestTimeout)
	}
	hops := time.Duration(1)
	if timing.Ensemble {
		hops = 3 // opening a session also takes two round trips between the servers
	}
	delay := min(roundTrip*9/20-hops*m.latency, fault.Delay.Spec().Amount) // leaves a tenth of the round trip to spare
	for _, unit := range []time.Duration{100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond} {
		if delay >= unit {
			return delay.Truncate(unit)
		}
	}
	return 0
}

// observable reports whether a fault would have a visible effect. Most have none on a node that is not running.
func (m *Moment) observable(n trace.Node, f fault.Fault) bool {
	switch p := m.proc(n); {
	case p.Health == trace.Crashed:
		return f.Kind == fault.Restart
	case !m.isServer(n):
		return p.Phase != trace.NotStarted
	}
	return true
}

// Event describes a message or timer that could be handled next. From is empty for a timer.
type Event struct {
	Node, From, Text, Due string
	rank                  int
}

// Events describes the choices: the lock's messages, then other messages, then timers. With many clients, it lists
// only the timers of the given nodes.
func (m *Moment) Events(choices []sim.Choice, who []trace.Node) (picks []Event) {
	for _, c := range choices {
		if c.Message == nil && m.manyClients() && !slices.Contains(who, c.Node) {
			continue
		}
		p := Event{Node: m.name(c.Node), From: m.name(c.From), Due: m.say("due.now")}
		if left := c.Due.Sub(m.world.Now()); left > 0 {
			p.Due = m.say("due.in", "in", m.formatDuration(left))
		}
		switch {
		case c.Message == nil:
			p.rank = 2
			p.Text = m.say("timer."+m.world.TimerLabel(c), "at", m.name(c.Node))
		case !c.Message.Tag().Class.IsLockTraffic():
			p.rank = 1
			fallthrough
		default:
			e := trace.Event{Kind: trace.Send, Node: c.From, Peer: c.Node, Cause: -1, Msg: c.Message.Describe()}
			if c.Cause < m.at { // the recording knows its cause
				e = m.cursor.At(c.Cause)
			}
			p.Text = m.say("pick.message", "from", m.name(c.From), "at", m.name(c.Node), "what", m.narrator.Message(m.cursor, &e))
		}
		picks = append(picks, p)
	}
	slices.SortStableFunc(picks, func(a, b Event) int { return cmp.Compare(a.rank, b.rank) })
	return picks
}
