package hindsight

import "lockstep/trace"

// An ensembleReader divides a trace into terms, event by event. Lockstep does not see the messages between servers, so it relies on
// two facts: a server serves clients only while it has a leader, and it closes their connections when it loses that leader.
type ensembleReader struct {
	ensemble
	trace *trace.Trace

	modes       map[trace.Node]trace.ServerMode // the mode of each server's latest answer
	openedAt    map[trace.Node]int              // the event at which each client last asked to open or resume a session
	isServing   map[trace.Node]bool             // the server has accepted a session, and no connection to it has closed since
	serverFault int                             // the latest fault of a server, or -1
}

func newEnsembleReader(t *trace.Trace) *ensembleReader {
	r := &ensembleReader{
		trace:       t,
		modes:       map[trace.Node]trace.ServerMode{},
		openedAt:    map[trace.Node]int{},
		isServing:   map[trace.Node]bool{},
		serverFault: -1,
	}
	r.terms = []term{{leader: trace.NoNode}}
	r.signs = map[trace.Node][]sign{}
	r.listings = map[trace.Node][]report{}
	for n, info := range t.Nodes {
		if info.Role == trace.Server {
			r.servers = append(r.servers, trace.Node(n))
		}
	}
	return r
}

func (r *ensembleReader) current() *term { return &r.terms[len(r.terms)-1] }

// read examines an event, given the state after it.
func (r *ensembleReader) read(e *trace.Event, state *trace.State) {
	if len(r.servers) < 2 {
		return
	}
	switch {
	case isServerFault(r.trace, e):
		r.serverFault = e.N
		r.isServing[e.Node] = false
		if leader := r.current().leader; leader != trace.NoNode && state.Procs[leader].Health == trace.Crashed {
			r.vacate(e)
		}
	case e.Kind == trace.Send && e.Msg.Class == trace.Open:
		r.openedAt[e.Node] = e.N
	case e.Kind == trace.Recv && e.Msg.Class == trace.Opened:
		r.readSession(e, state)
	case e.Kind == trace.Send && e.Msg.Class == trace.Hangup:
		r.readHangup(e, state)
	}
	for c := range trace.ChangesOf[*trace.ServerStatusChange](e.Changes) {
		r.readReport(e, c.Server, c.New, state)
	}
}

// vacate ends the current term at e.
func (r *ensembleReader) vacate(e *trace.Event) {
	r.terms = append(r.terms, term{start: e.N, leader: trace.NoNode, isVacant: true})
}

// readSession examines a server's answer to a client that has connected, which may prove that the server has a leader.
func (r *ensembleReader) readSession(e *trace.Event, state *trace.State) {
	current := r.current()
	isDeposed := r.modes[e.Peer] == trace.LeaderMode && e.Peer != current.leader // it answers by itself until it notices
	predatesVacancy := current.isVacant && r.openedAt[e.Node] < current.start
	if e.Msg.Err != "" || isDeposed || predatesVacancy || !r.reachesQuorum(state, e.Peer) {
		return
	}
	if current.isVacant {
		r.terms = append(r.terms, term{start: e.N, leader: trace.NoNode})
	}
	r.isServing[e.Peer] = true
	if r.modes[e.Peer] != trace.ObserverMode {
		r.signs[e.Peer] = append(r.signs[e.Peer], sign{e.N, trace.FollowerMode})
	}
}

func (r *ensembleReader) readHangup(e *trace.Event, state *trace.State) {
	if r.trace.Nodes[e.Node].Role != trace.Server { // the client has hung up, which says nothing about the leader
		r.isServing[e.Peer] = false
		return
	}
	r.isServing[e.Node] = false
	r.readLossOfLeader(e, e.Node, state)
}

// readLossOfLeader examines a sign that a server has stopped serving clients. It ends the term if the leader has no quorum. A
// paused or partitioned leader keeps its role until then, because it may recover in time.
func (r *ensembleReader) readLossOfLeader(e *trace.Event, server trace.Node, state *trace.State) {
	leader := r.current().leader
	if leader != trace.NoNode && state.Procs[server].Health == trace.Alive && !r.reachesQuorum(state, leader) {
		r.vacate(e)
	}
}

func (r *ensembleReader) readReport(e *trace.Event, server trace.Node, latest trace.ServerStatus, state *trace.State) {
	if latest.Mode == trace.Refuses && r.isServing[server] {
		return // a poll takes time, and the server has found its leader meanwhile
	}
	since := e.N
	isUndisturbed := r.serverFault < 0 && len(r.terms) == 1
	if isUndisturbed && r.signs[server] == nil {
		since = 0 // its role is older than the first poll
	}
	r.signs[server] = append(r.signs[server], sign{since, latest.Mode})
	hasRestarted := latest.Mode == trace.NoMode // which voids the server's earlier listing
	if hasRestarted || latest.Listing != "" {
		r.listings[server] = append(r.listings[server], report{e.N, latest})
	}
	switch {
	case latest.Mode == trace.Silent: // a busy server keeps its role
		return
	case latest.Mode == trace.LeaderMode:
		r.readClaim(e, server, state)
	case server == r.current().leader && r.hasSteppedDown(server, latest.Mode):
		r.vacate(e)
	case latest.Mode == trace.Refuses:
		r.readLossOfLeader(e, server, state)
	}
	r.modes[server] = latest.Mode
}

// hasSteppedDown reports whether a server that last called itself the leader now gives another mode.
func (r *ensembleReader) hasSteppedDown(server trace.Node, mode trace.ServerMode) bool {
	return r.modes[server] == trace.LeaderMode && mode != trace.LeaderMode
}

// readClaim examines a report in which a server calls itself the leader. A deposed leader repeats that claim until it notices.
func (r *ensembleReader) readClaim(e *trace.Event, server trace.Node, state *trace.State) {
	current := r.current()
	isRepeated := r.modes[server] == trace.LeaderMode
	isUnnamed := current.leader == trace.NoNode && !current.isVacant
	switch {
	case server == current.leader: // nothing new
	case isUnnamed && isRepeated && !r.reachesQuorum(state, server): // a deposed leader, which cannot lead this term
	case isUnnamed && r.serverFault < current.start: // no fault can have changed the leader since the term began
		current.leader = server
	case !isRepeated:
		r.terms = append(r.terms, term{start: e.N, leader: server})
	}
}
