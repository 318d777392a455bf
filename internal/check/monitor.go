package check

import (
	"slices"
	"time"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/service/account"
	"lockstep/internal/service/simenv"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// monitor drives the ordinary simulator, checks the properties as it runs, and records its own actions as a script.
// Once an action fails, later actions are ignored.
type monitor struct {
	propertyChecker
	plan            *scenarios.Plan // includes the operator, if there is one
	clientNames     []string
	nodes           nodeRoles
	operator        operatorJob
	sim             *scenarios.Simulation
	world           *sim.World
	script          []scenarios.ScriptStep
	err             error
	trackers        []*client.Tracker // indexed by client; nil until the client starts
	records         [][]store.Record  // indexed by server
	lastRequests    []sim.Message     // each client's latest request to reach a server
	betweenSessions [MaxClients]bool  // the client knows of an expiry, and has no new session yet

	bounds    timeBounds
	stopwatch stopwatch

	progress       int           // number of client events other than AcquireBlocked
	gaveUpLast     violation     // what the latest call that gave up violates if it had no alternative; see lockOut
	childOrder     []int         // order that the script has set; see setChildOrder
	lastContention time.Duration // latest time at which anything could have kept a waiter from the lock; 0 in a replay
	sawTimestamps  bool
	timedOut       bool     // an acquire has timed out in this run
	deletion       deletion // the latest request that deleted another client's record
}

// newMonitor starts a simulation of the plan. If operations is positive, it adds an operator process that can delete,
// write to or replace that many znodes.
func newMonitor(p *scenarios.Plan, r *rules, b timeBounds, seed uint64, operations int) (*monitor, error) {
	n := len(p.Processes)
	m := &monitor{
		propertyChecker: newPropertyChecker(r, new(observations), n),
		plan:            p,
		clientNames:     p.Processes,
		operator:        newOperatorJob(p.Processes, operations),
		bounds:          b,
		trackers:        make([]*client.Tracker, n),
		lastRequests:    make([]sim.Message, n),
		records:         make([][]store.Record, len(p.Servers)),
	}
	if operations > 0 {
		m.plan = p.WithOperator(m.operator.name, slices.Repeat([]string{unusedZnode}, operations))
	}
	m.stopwatch.clients = make([]clientTimes, n)
	setup := m.plan.Setup(seed, false)
	runJob := setup.Program
	setup.Program = func(process scenarios.Process) {
		client.GrowStack()
		runJob(m.attach(process))
	}
	var err error
	m.sim, err = scenarios.Simulate(setup)
	if err != nil {
		return nil, err
	}
	m.world = m.sim.World()
	m.nodes = newNodeRoles(m.sim.Trace(), m.clientNames)
	m.inspectServers()
	return m, nil
}

// attach wraps a process that is starting, so that the monitor tracks it if it is a client and otherwise directs it.
func (m *monitor) attach(process scenarios.Process) scenarios.Process {
	i := slices.Index(m.clientNames, process.Name())
	if i < 0 {
		return operatorProcess{process, &m.operator}
	}
	m.trackers[i] = &client.Tracker{Process: process, Report: func(e client.Event) { m.handleClientEvent(i, &e) }}
	return m.trackers[i]
}

func (m *monitor) close()             { m.sim.Close() }
func (m *monitor) now() time.Duration { return time.Duration(m.world.Now()) }

// proc returns the state of client i. Like [trace.Trace.Head], it is read-only and valid only until the next event.
func (m *monitor) proc(i int) *trace.Proc { return m.procAt(m.nodes.clients[i]) }

func (m *monitor) procAt(node trace.Node) *trace.Proc { return &m.sim.Trace().Head().Procs[node] }

func (m *monitor) busyClient() int {
	for i, t := range m.trackers {
		if t != nil && t.Busy() && m.proc(i).Health != trace.Crashed {
			return i
		}
	}
	return -1
}

func (m *monitor) handleClientEvent(i int, e *client.Event) {
	m.noteNewSessions()
	for k := range m.holds {
		if m.hasEndedLastSession(k) {
			m.holds[k] = nil
		}
	}
	m.handleEvent(i, e)
	m.timedOut = m.timedOut || e.Failure.TimedOut
	m.checkTimeout(i, e)
	switch e.Kind {
	case client.AcquireStarted:
		m.startAcquire(i, len(e.Holds) > 0)
	case client.AcquireBlocked:
		return
	case client.Released:
		m.history[i].writtenRecords = ""
	case client.CallTimedOut:
		m.gaveUpLast = m.lockOut(i, e)
	}
	m.progress++
}

// perform executes a step and appends it to the script.
func (m *monitor) perform(s scenarios.ScriptStep) {
	if m.err == nil && m.world.Err() == nil {
		m.measureDelays(&s)
		m.script = append(m.script, s)
		m.err = m.sim.Perform(&s)
		m.checkState()
	}
}

func (m *monitor) performAt(kind scenarios.ScriptStepKind, node trace.Node) {
	m.perform(scenarios.ScriptStep{Kind: kind, Targets: []string{m.sim.Trace().Name(node)}})
}

func (m *monitor) inject(f fault.Fault) {
	i := slices.Index(m.clientNames, f.Node)
	switch {
	case i < 0:
		for k := range m.history {
			m.noteFault(k, false)
		}
	case f.Kind == fault.Crash:
		m.noteStop(i)
	default:
		m.history[i].sessionExpired = m.history[i].sessionExpired || f.Kind == fault.Expire
		kind, known := faultOfKind(f.Kind)
		m.noteFault(i, known && m.isLocal(kind))
	}
	m.perform(scenarios.ScriptStep{Kind: scenarios.Inject, Fault: f})
	m.inspectServers()
}

// operate makes the operator process delete, touch or replace a znode. The operator must be idle, waiting for its next
// instruction.
func (m *monitor) operate(verb, path string) {
	m.operator.ordered = append(m.operator.ordered, scenarios.JobTask{Does: verb, Znode: path})
	if verb == "delete" {
		m.noteOperatorFault()
	}
	m.performAt(scenarios.Release, m.nodes.operator)
}

// observe calls take, which must deliver the message or fire the timer that c describes, and then records the effects
// on the checked properties.
func (m *monitor) observe(c sim.Choice, take func()) {
	var class trace.Class
	var isRequest, isHeartbeat bool
	if c.Message != nil {
		class = c.Message.Tag().Class
		isRequest = class == trace.Request || class == trace.Close
		isHeartbeat = class.Heartbeat()
	}
	var request trace.Msg
	needsRequest := m.operator.hasActed() || m.inOrder
	if needsRequest && isRequest {
		request = c.Message.Describe()
	}
	running := m.world.Health(c.Node) == trace.Alive
	resumed := m.resumedClient(c)
	take()
	sender, from := m.nodes.roleOf(c.From)
	receiver, to := m.nodes.roleOf(c.Node)
	switch {
	case isHeartbeat || !running || receiver == operatorRole:
	case resumed >= 0:
		m.noteChanges(resumed, m.requestChanges(to, resumed))
		if m.proc(resumed).Health == trace.Crashed {
			m.noteStop(resumed)
		}
	case receiver == clientRole:
		if c.Message != nil && class == trace.Hangup {
			m.dequeue(to)
		}
	case receiver == accountRole:
		if q, ok := c.Message.(*sim.Request); ok {
			m.applyAccess(from, q.Message.(account.Access))
		}
	case sender == clientRole && isRequest: // in this case and the remaining ones, the receiver is a server
		m.lastRequests[from] = c.Message
		changes := m.requestChanges(to, from)
		m.noteRequest(from, &request, changes)
		if m.history[from].isArriving() {
			m.history[from].noteTry(&request)
		}
		if m.proc(from).Health == trace.Crashed {
			m.noteStop(from)
		} else if b, ok := m.world.Node(c.Node).(sim.Blocker); ok && b.Blocks(c.From) {
			m.trackers[from].Waiting()
		}
	case sender == operatorRole && m.operator.isReplacing():
		m.inspect(to) // no client loses anything; see model.replaceParent
	case sender == operatorRole && m.operator.hasActed():
		m.noteRemovals(m.inspect(to), byOperator)
	default:
		m.noteRemovals(m.inspect(to), byServer)
	}
	m.checkState()
}

func (m *monitor) noteInterference(requester int, changes []store.Change) {
	for _, change := range changes {
		removesOthersRecord := change.Type == store.Removed && !m.history[requester].writtenRecords.has(change.Name)
		if !removesOthersRecord {
			continue
		}
		for i := range m.history {
			if m.history[i].writtenRecords.has(change.Name) {
				m.deletion = deletion{
					client:      m.plan.Processes[requester],
					name:        change.Subject,
					owner:       m.plan.Processes[i],
					at:          m.world.Now(),
					isTimestamp: change.Kind == store.Timestamp && !removes(changes, change.Subject),
				}
			}
		}
	}
}

// removes reports whether one of some changes removes a znode, key or row, rather than a timestamp in it.
func removes(changes []store.Change, subject string) bool {
	return slices.ContainsFunc(changes, func(c store.Change) bool {
		return c.Type == store.Removed && c.Subject == subject && c.Kind != store.Timestamp
	})
}

func (m *monitor) checkState() {
	m.noteNewSessions()
	if m.world.Err() != nil {
		m.report(violation{kind: RuntimeError})
	}
	m.checkInvariants(m.plan, m.proc)
	m.measureHolds()
}

func (m *monitor) inspectServers() {
	for k := range m.records {
		m.noteRemovals(m.inspect(k), byServer)
	}
}

// serverTime returns a server's wall clock in Unix milliseconds.
func (m *monitor) serverTime(k int) int64 {
	at := m.world.Handle(m.nodes.servers[k])
	if s, ok := m.world.Node(at.Node()).(interface{ Now(sim.Handle) int64 }); ok {
		return s.Now(at)
	}
	return simenv.Epoch.UnixMilli() + at.Clock().Milliseconds()
}

// inspect updates the monitor's copy of server k's records. It notes expired leases as removals, and returns all other
// changes since the previous call.
func (m *monitor) inspect(k int) []store.Change {
	node := m.nodes.servers[k]
	records := serviceModels[m.plan.Recipe.On].records(m.world.Node(node), m.world.Health(node) == trace.Crashed)
	for i := 0; i < len(records) && k > 0; i++ {
		records[i].Name += "@" + m.plan.Servers[k]
	}
	now := m.serverTime(k)
	before := m.records[k]
	expired := func(r store.Record) bool {
		leaseExpired := r.Kind == store.Volatile && r.ExpiresAt < now && serviceOf(m.plan).Leases
		return r.TimestampExpired(now) || leaseExpired
	}
	if slices.ContainsFunc(before, expired) {
		before = slices.DeleteFunc(slices.Clone(before), expired)
		m.noteRemovals(store.Diff(m.records[k], before), byServer)
	}
	m.records[k] = store.TrackLifetimes(before, slices.DeleteFunc(records, expired), now, m.plan.World.Redis.Lease)
	m.sawTimestamps = m.sawTimestamps || slices.ContainsFunc(m.records[k], func(r store.Record) bool { return r.Kind == store.Timestamp })
	return store.Diff(before, m.records[k])
}

// longestLease returns the time until the last lease on any server expires, or 0 if there is no lease.
func (m *monitor) longestLease() (d time.Duration) {
	for k, records := range m.records {
		for _, r := range records {
			if r.CanExpire() {
				d = max(d, time.Millisecond, m.timeLeft(k, &r))
			}
		}
	}
	return d
}

func (m *monitor) timeLeft(server int, r *store.Record) time.Duration {
	const year = 366 * 24 * 3600 * 1000
	return time.Duration(min(max(r.ExpiresAt-m.serverTime(server), 0), year)) * time.Millisecond
}
