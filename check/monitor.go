package check

import (
	"slices"
	"time"

	"lockstep/check/internal/client"
	"lockstep/check/internal/store"
	"lockstep/lock/resource"
	"lockstep/lock/simenv"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// monitor drives the ordinary simulator, judges what happens in it, and records its own actions as a script. After
// the first action that fails, it does nothing more.
type monitor struct {
	judge
	plan     *scenarios.Plan
	sim      *scenarios.Simulation
	world    *sim.World
	script   []scenarios.Step
	err      error
	trackers []*client.Tracker // nil until a client starts
	records  [][]store.Record  // by server
	requests []sim.Message     // the latest of each client that has reached a server

	progress     int // counts events that bring a client further
	abandoned    int // counts failed acquires
	deletions    int
	timestamps   bool
	interference string // describes the latest request that deleted another client's record
}

// newMonitor adds an operator to the plan if znodes are to be deleted.
func newMonitor(p *scenarios.Plan, r *rules, seed uint64, deletions int) (*monitor, error) {
	n := len(p.Processes)
	if deletions > 0 {
		name := "operator"
		for slices.Contains(p.Processes, name) {
			name += "_too"
		}
		p = p.WithOperator(name, slices.Repeat([]string{scenarios.Root + "/unused"}, deletions))
	}
	m := &monitor{judge: newJudge(r, n), plan: p, trackers: make([]*client.Tracker, n), requests: make([]sim.Message, n),
		records: make([][]store.Record, len(p.Servers))}
	setup := p.Setup(seed, false)
	job := setup.Program
	setup.Program = func(process scenarios.Process) {
		if i := slices.Index(p.Processes, process.Name()); i < n {
			m.trackers[i] = &client.Tracker{Process: process, Report: func(e client.Event) { m.clientEvent(i, &e) }}
			process = m.trackers[i]
		}
		job(process)
	}
	var err error
	if m.sim, err = scenarios.Simulate(setup, false); err != nil {
		return nil, err
	}
	m.world = m.sim.World()
	m.inspectServers()
	return m, nil
}

func (m *monitor) close()             { m.sim.Close() }
func (m *monitor) now() time.Duration { return time.Duration(m.world.Now()) }

func (m *monitor) proc(i int) trace.Proc { return m.sim.Trace().Head().Procs[i] }

// serverNode returns the node of a server. The clients come first.
func (m *monitor) serverNode(k int) trace.Node { return trace.Node(len(m.plan.Processes) + k) }

func (m *monitor) busyClient() int {
	for i, t := range m.trackers {
		if t != nil && t.Busy() && m.proc(i).Life != trace.Crashed {
			return i
		}
	}
	return -1
}

func (m *monitor) clientEvent(i int, e *client.Event) {
	for k := range m.holds {
		if view := m.proc(k).View; view == trace.SessionExpired || view == trace.SessionClosed {
			m.holds[k] = nil
		}
	}
	m.event(i, e)
	switch e.Kind {
	case client.Waited:
		return
	case client.Released:
		m.history[i].wrote = ""
	case client.Abandoned:
		m.abandoned++
	}
	m.progress++
}

// do performs a step of the script.
func (m *monitor) do(s scenarios.Step) {
	if m.err == nil && m.world.Broken() == nil {
		m.script, m.err = append(m.script, s), m.sim.Perform(&s)
		m.checkState()
	}
}

func (m *monitor) order(kind scenarios.StepKind, i int) {
	m.do(scenarios.Step{Kind: kind, Targets: []string{m.plan.Processes[i]}})
}

func (m *monitor) inject(f fault.Fault) {
	i := slices.Index(m.plan.Processes[:len(m.history)], f.Node)
	switch {
	case i < 0:
		for k := range m.history {
			m.disturb(k)
		}
	case f.Kind == fault.Crash:
		m.stopped(i)
	default:
		m.history[i].expired = m.history[i].expired || f.Kind == fault.Expire
		m.disturb(i)
	}
	m.do(scenarios.Step{Kind: scenarios.Inject, Fault: f})
	m.inspectServers()
}

// deleteZnode tells the operator, who must be waiting, to delete a znode.
func (m *monitor) deleteZnode(path string) {
	operator := len(m.history)
	m.plan.Job(m.plan.Processes[operator])[2*m.deletions+1].Znode = path
	m.deletions++
	m.disturbed = true
	m.order(scenarios.Release, operator)
}

// observe lets a message arrive or a timer fire, by calling take.
func (m *monitor) observe(c sim.Choice, take func()) {
	var class trace.Class
	if c.Message != nil {
		class = c.Message.Tag().Class
	}
	znode := ""
	if m.deletions > 0 && c.Message != nil {
		znode = c.Message.Describe().Path
	}
	running := m.world.Life(c.Node) == trace.Alive
	resumed := m.resumedClient(c)
	take()
	from, server := int(c.From), int(c.Node-m.serverNode(0))
	switch {
	case c.Message != nil && class.Heartbeat() || !running:
	case resumed >= 0:
		if m.changed(resumed, m.requestChanges(server, resumed)); m.proc(resumed).Life == trace.Crashed {
			m.stopped(resumed)
		}
	case server < 0:
		if c.Message != nil && class == trace.Hangup && int(c.Node) < len(m.history) {
			m.dequeue(int(c.Node))
		}
	case server == len(m.records):
		if q, ok := c.Message.(*sim.Question); ok {
			m.accessed(from, q.Message.(resource.Access))
		}
	case c.Message != nil && from < len(m.history) && (class == trace.Request || class == trace.Close):
		m.requests[from] = c.Message
		changes := m.requestChanges(server, from)
		if m.served(from, znode, changes); m.proc(from).Life == trace.Crashed {
			m.stopped(from)
		} else if b, ok := m.world.Node(c.Node).(sim.Blocker); ok && b.Blocks(c.From) {
			m.trackers[from].Waiting()
		}
	default:
		m.vanished(m.inspect(server), m.deletions > 0 && from == len(m.history))
	}
	m.checkState()
}

func (m *monitor) noteInterference(by int, changes []store.Change) {
	for _, change := range changes {
		for i := range m.history {
			if change.What == store.Removed && m.history[i].wrote.has(change.Name) && !m.history[by].wrote.has(change.Name) {
				m.interference = messagesFor(m.plan).T("because.deleted", "time", m.world.Now(), "who", m.plan.Processes[by],
					"name", change.Of, "owner", m.plan.Processes[i])
			}
		}
	}
}

func (m *monitor) checkState() {
	if m.world.Broken() != nil {
		m.report(violation{what: Halted})
	}
	m.checkInvariants(m.plan, m.proc)
}

func (m *monitor) inspectServers() {
	for k := range m.records {
		m.vanished(m.inspect(k), false)
	}
}

// serverTime returns a server's wall clock in Unix milliseconds.
func (m *monitor) serverTime(k int) int64 {
	at := m.world.Place(m.serverNode(k))
	if s, ok := m.world.Node(at.Node()).(interface{ Now(sim.Place) int64 }); ok {
		return s.Now(at)
	}
	return simenv.Epoch.UnixMilli() + at.Clock().Milliseconds()
}

// inspect accounts for the leases that have run out on a server, and returns its other changes since the last call.
func (m *monitor) inspect(k int) []store.Change {
	node := m.serverNode(k)
	records := serviceModels[m.plan.Recipe.On].records(m.world.Node(node), m.world.Life(node) == trace.Crashed)
	for i := 0; i < len(records) && k > 0; i++ {
		records[i].Name += "@" + m.plan.Servers[k]
	}
	now, before := m.serverTime(k), m.records[k]
	over := func(r store.Record) bool {
		return r.Passed(now) || r.Kind == store.Volatile && r.End < now && serviceOf(m.plan).Leases
	}
	if slices.ContainsFunc(before, over) {
		before = slices.DeleteFunc(slices.Clone(before), over)
		m.vanished(store.Diff(m.records[k], before), false)
	}
	m.records[k] = store.Track(before, slices.DeleteFunc(records, over), now, m.plan.World.Redis.Lease)
	m.timestamps = m.timestamps || slices.ContainsFunc(m.records[k], func(r store.Record) bool { return r.Kind == store.Timestamp })
	return store.Diff(before, m.records[k])
}

// longestLease returns the time until the last lease on any server ends.
func (m *monitor) longestLease() (d time.Duration) {
	for k, records := range m.records {
		for _, r := range records {
			if r.Expires() {
				d = max(d, time.Millisecond, m.timeLeft(k, &r))
			}
		}
	}
	return d
}

func (m *monitor) timeLeft(server int, r *store.Record) time.Duration {
	const year = 366 * 24 * 3600 * 1000
	return time.Duration(min(max(r.End-m.serverTime(server), 0), year)) * time.Millisecond
}
