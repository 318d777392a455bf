package choices

import (
	"slices"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/internal/record/usermove"
	"lockstep/trace"
)

// Abilities holds what only the runner knows about the clients, which are given by name.
type Abilities struct {
	GoesOn    func(client string) bool // it waits for an order to continue its job
	Releases  func(client string) bool // it releases a lock if it goes on as a holder
	GivesUp   func(client string) bool // it can give up its wait for the lock
	Arrival   string                   // the next client that can arrive, or ""
	Operators []string                 // the scenario's operators that have not started

	ArrivalModel string // the client whose job a new one gets, or "" if all have the same
}

// An Act is a possible act with a sentence about it.
type Act struct {
	usermove.Act
	About string
}

// Next lists at most this many acts of a kind. ActsOf has those of any client.
const (
	maxOrders    = 3
	maxDeletions = 2
)

// Next returns the acts that can happen next. Those that let a client continue its job come first, with the holders in front.
func (m *Moment) Next(can *Abilities) (acts []Act) {
	order := m.state.Holders()
	for n := range m.config.Clients {
		order = append(order, trace.Node(n))
	}
	for _, n := range order {
		if a, ok := m.goOn(can, n); ok && len(acts) < maxOrders && !slices.Contains(acts, a) {
			acts = append(acts, a)
		}
	}
	if can.Arrival != "" {
		about := usermove.Messages.T("about.start")
		if can.ArrivalModel != "" {
			about = usermove.Messages.T("about.start.like", "who", can.ArrivalModel)
		}
		acts = append(acts, Act{usermove.Act{Kind: usermove.Start, Client: can.Arrival}, about})
	}
	for _, operator := range can.Operators[:min(1, len(can.Operators))] {
		acts = append(acts, Act{usermove.Act{Kind: usermove.Start, Client: operator}, usermove.Messages.T("about.start.operator")})
	}
	for _, n := range slices.Concat(m.queue, order) {
		if a, ok := m.giveUp(can, n); ok {
			acts = append(acts, a)
			break
		}
	}
	acts = append(acts, m.wait())
	deletions := m.deletions(func(c view.Claim) bool { return c.First })
	return append(acts, deletions[:min(len(deletions), maxDeletions)]...)
}

// ActsOf returns the acts that concern one node.
func (m *Moment) ActsOf(can *Abilities, n trace.Node) (acts []Act) {
	if a, ok := m.goOn(can, n); ok {
		acts = append(acts, a)
	}
	if a, ok := m.giveUp(can, n); ok {
		acts = append(acts, a)
	}
	deletions := m.deletions(func(c view.Claim) bool { return c.Owner == n })
	return append(acts, deletions[:min(len(deletions), maxDeletions)]...)
}

func (m *Moment) goOn(can *Abilities, n trace.Node) (Act, bool) {
	client := m.name(n)
	switch {
	case !can.GoesOn(client):
		return Act{}, false
	case m.proc(n).IsHolder() && can.Releases(client):
		return Act{usermove.Act{Kind: usermove.Release, Client: client}, usermove.Messages.T("about.release")}, true
	}
	return Act{usermove.Act{Kind: usermove.GoOn, Client: client}, usermove.Messages.T("about.go-on")}, true
}

func (m *Moment) giveUp(can *Abilities, n trace.Node) (Act, bool) {
	client := m.name(n)
	if !can.GivesUp(client) {
		return Act{}, false
	}
	return Act{usermove.Act{Kind: usermove.GiveUp, Client: client}, usermove.Messages.T("about.give-up")}, true
}

// wait lets a third of the timeout pass, which is one interval between heartbeats or renewals.
func (m *Moment) wait() Act {
	timing, _ := m.service.Timing(m.config)
	d := min(timing.Timeout/3, usermove.MaxWait)
	unit := time.Millisecond
	if d >= time.Second {
		unit = 100 * time.Millisecond
	}
	about := "about.wait.lease"
	if m.service.Sessions {
		about = "about.wait"
	}
	return Act{usermove.Act{Kind: usermove.Wait, For: max(unit, d.Truncate(unit))}, usermove.Messages.T(about)}
}

// deletions returns an act for the znode of each claim that matches. There are none while no server could commit a deletion.
func (m *Moment) deletions(match func(view.Claim) bool) (acts []Act) {
	if !m.service.Tree || !m.servers.ExpiresSessions(m.state) {
		return nil
	}
	for _, c := range m.view.Claims() {
		if match(c) && c.Owner != trace.NoNode {
			acts = append(acts, Act{usermove.Act{Kind: usermove.Delete, Znode: c.Name}, usermove.Messages.T("about.delete", "who", m.name(c.Owner))})
		}
	}
	return acts
}
