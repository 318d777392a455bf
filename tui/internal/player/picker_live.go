package player

import (
	"slices"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/internal/topology"
)

// maxFaultTargets is the maximum number of clients that the live fault picker lists, not counting a clicked one.
const maxFaultTargets = 6

// livePicker returns a picker whose faults take effect immediately, regardless of the step on the screen.
func (src moveSource) livePicker(injector FaultInjector, clicked *topology.Target) *picker {
	t := src.tree.original().rec.Trace
	c := t.Cursor()
	c.Seek(t.Len())
	now, state := view.At(c), c.State()
	p := &picker{title: format(src.look, "title.breaks")}
	offer := func(n trace.Node, about string, kinds []fault.Kind) {
		for _, f := range liveFaults(c, now.Servers().Shown, n, kinds) {
			e := faultEntry(f)
			e.request = injectFault{f}
			p.add(src, f.Node, about, e)
		}
	}
	clientFaults, serverFaults := injector.Faults()
	clients := src.liveTargets(now, state)
	if clicked != nil && hasSession(state, clicked.Node) && !slices.Contains(clients, clicked.Node) {
		clients = append(clients, clicked.Node)
	}
	for _, n := range clients {
		about := t.Name(n)
		if w := now.Wait(n); now.Owner() == n {
			about = format(src.look, "breaks.first", "who", about)
		} else if w.Way == view.Watches {
			about = format(src.look, "breaks.waits", "who", about, "owner", t.Name(w.Claim.Owner))
		}
		offer(n, about, clientFaults)
	}
	offer(now.Servers().Shown, format(src.look, "breaks.server"), serverFaults)
	p.arrange()
	p.tab = max(0, p.index(p.holder))
	return p
}

// liveFaults returns the faults of the given kinds that apply to node n at the cursor, with their amounts.
func liveFaults(c *trace.Cursor, server, n trace.Node, kinds []fault.Kind) (faults []fault.Fault) {
	state := c.State()
	link := state.Links[trace.NewLinkKey(n, server)]
	target := fault.State{Started: true, Crashed: state.Procs[n].Health != trace.Alive}
	target.AddLink(link.Partitioned)
	for _, kind := range kinds {
		lacksSession := kind.Needs(fault.Sessions) && !hasSession(state, n)
		if lacksSession || kind.Check(target) != nil {
			continue
		}
		f := fault.Fault{Kind: kind, Node: c.Trace().Name(n)}
		if link.Delay == 0 { // if the link is already delayed, leave the amount zero to remove the delay
			f.By = kind.Spec().Amount
		}
		if timeout := state.Sessions[state.Procs[n].Session].Timeout; kind == fault.Delay && timeout > 0 {
			f.By = min(f.By, time.Duration(timeout/8)*time.Millisecond) // heartbeats must still arrive in time
		}
		faults = append(faults, f)
	}
	return faults
}

// liveTargets returns up to maxFaultTargets clients to list in the live fault picker. In order of priority, they are
// the clients at the head of the queue, the followed client, clients with a faulty link, and the remaining clients.
// Only clients with an open session or a faulty link qualify.
func (src moveSource) liveTargets(now *view.View, state *trace.State) []trace.Node {
	queue := now.Queue()
	first := append(slices.Clone(queue[:min(len(queue), maxFaultTargets/2)]), src.tree.original().follow)
	var broken, rest []trace.Node
	for i := range state.Procs {
		if n := trace.Node(i); state.Links[trace.NewLinkKey(n, now.Servers().Shown)] != (trace.Link{}) {
			broken = append(broken, n)
		} else {
			rest = append(rest, n)
		}
	}
	var targets []trace.Node
	for _, n := range slices.Concat(first, broken, rest) {
		if n == trace.NoNode || slices.Contains(targets, n) {
			continue
		}
		if hasSession(state, n) || slices.Contains(broken, n) {
			targets = append(targets, n)
		}
		if len(targets) == maxFaultTargets {
			break
		}
	}
	return targets
}

// hasSession reports whether a client has an open session.
func hasSession(state *trace.State, n trace.Node) bool {
	return state.Sessions[state.Procs[n].Session].State == trace.SessionOpen
}
