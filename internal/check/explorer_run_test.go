package check

import (
	"fmt"
	"hash/maphash"
	"path"
	"slices"
	"strings"

	"lockstep/internal/check/store"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// maxWakeups is the number of its recipe's timers that each client may fire in one run. It keeps polling loops finite.
const maxWakeups = 2

// A branchKind is a kind of choice that the simulator leaves to its driver.
type branchKind string

const (
	startClient   branchKind = "start"
	toServer      branchKind = "deliver to server" // arg is the order of a listing; see store.ChildOrders
	toClient      branchKind = "deliver to client"
	wakeClient    branchKind = "wake" // arg is the number of the timer, from 1
	redial        branchKind = "reconnect"
	serverTimer   branchKind = "fire on server" // name is the meaning of a timer of the client's blocked request
	endHold       branchKind = "release"
	leave         branchKind = "leave" // an idle client closes its session, and the server answers
	endSession    branchKind = "end crashed session"
	endRecord     branchKind = "expire" // name is a record that no client is going to renew
	injectFault   branchKind = "inject fault"
	outlastRecord branchKind = "stall until expiry of" // the fault Expiry; name is a record
	deleteZnode   branchKind = "delete"                // the fault Deletion; name is a znode
)

// A branch is one way in which a run can continue.
type branch struct {
	kind   branchKind
	client int
	arg    int
	name   string
}

func (b branch) String() string {
	switch b.kind {
	case endRecord, outlastRecord, deleteZnode:
		return fmt.Sprintf("%s %s", b.kind, b.name)
	case serverTimer:
		return fmt.Sprintf("c%d: %s %s", b.client+1, b.kind, b.name)
	}
	if b.arg > 0 {
		return fmt.Sprintf("c%d: %s (%d)", b.client+1, b.kind, b.arg)
	}
	return fmt.Sprintf("c%d: %s", b.client+1, b.kind)
}

// An inputLog is a hash of a sequence of inputs.
type inputLog uint64

var inputSeed = maphash.MakeSeed()

// add appends a branch to the log, together with the logs of other nodes that its effect depends on.
func (l *inputLog) add(b branch, context ...inputLog) {
	var h maphash.Hash
	h.SetSeed(inputSeed)
	maphash.WriteComparable(&h, b)
	for _, other := range append(context, *l) {
		maphash.WriteComparable(&h, other)
	}
	*l = inputLog(h.Sum64())
}

// An exploredRun is a run of the simulator that the explorer extends one branch at a time.
type exploredRun struct {
	*replay // only for its methods that drive the simulator; it has no model

	faultsLeft Budget
	serverLog  inputLog // every input of the server, except ZooKeeper's reads
	clients    [explorerClients]exploredClient
}

type exploredClient struct {
	log         inputLog // every input of the client
	reads       inputLog // the client's reads, each with the server's log at that time
	delivered   int      // number of the client's messages that have left the network
	wakeups     int
	sessionLeft bool // the client has crashed, and the server still has its session
}

// A runKey identifies the state of a run. The nodes are deterministic, so two runs whose nodes have had the same inputs
// in the same order differ only in their clocks and in what the properties remember.
type runKey struct {
	serverLog inputLog
	clients   [explorerClients]exploredClient
	history   [explorerClients]clientHistory
	shared    sharedHistory
}

func (r *exploredRun) key() runKey {
	return runKey{r.serverLog, r.clients, [explorerClients]clientHistory(r.history), r.sharedHistory}
}

// branches returns every way in which the run can continue, including the timers beyond maxWakeups.
func (r *exploredRun) branches() (all []branch) {
	r.world.DropStaleTimers()
	for i := range r.clients {
		all = append(all, r.networkBranches(i)...)
		all = append(all, r.clientBranches(i)...)
		if r.canSufferFault(i) {
			all = append(all, branch{kind: injectFault, client: i})
		}
	}
	for _, record := range r.records[0] {
		all = append(all, r.recordBranches(record)...)
	}
	return all
}

// networkBranches returns what can happen to client i's messages, and to its requests and session on the server.
func (r *exploredRun) networkBranches(i int) (all []branch) {
	node, server := r.nodes.clients[i], r.nodes.standalone()
	if request, sent := r.inFlight(server, node); sent {
		for order := range store.ChildOrders(r.listingLength(request)) {
			all = append(all, branch{kind: toServer, client: i, arg: order})
		}
	}
	if _, sent := r.inFlight(node, server); sent {
		all = append(all, branch{kind: toClient, client: i})
	}
	for _, timer := range r.world.BlockTimers(node) {
		all = append(all, branch{kind: serverTimer, client: i, name: r.world.TimerLabel(timer)})
	}
	if r.clients[i].sessionLeft {
		all = append(all, branch{kind: endSession, client: i})
	}
	return all
}

// clientBranches returns what client i can do without a message.
func (r *exploredRun) clientBranches(i int) (all []branch) {
	node := r.nodes.clients[i]
	if r.proc(i).Phase == trace.NotStarted {
		if r.isNextToStart(i) {
			all = append(all, branch{kind: startClient, client: i})
		}
		return all
	}
	if r.proc(i).Health != trace.Alive {
		return nil
	}
	for k := range r.world.Timers(node, label.WakeTimer) {
		all = append(all, branch{kind: wakeClient, client: i, arg: k + 1})
	}
	if len(r.world.Timers(node, label.RetryTimer)) > 0 {
		all = append(all, branch{kind: redial, client: i})
	}
	switch {
	case !r.world.AwaitsOrder(node, scenarios.GoOn):
	case len(r.holds[i]) > 0:
		all = append(all, branch{kind: endHold, client: i})
	default:
		all = append(all, branch{kind: leave, client: i})
	}
	return all
}

// isNextToStart reports whether all clients before client i have started. Their requests can still arrive in any order.
func (r *exploredRun) isNextToStart(i int) bool {
	return i == 0 || r.proc(i-1).Phase != trace.NotStarted
}

// recordBranches returns the ways in which a record can disappear without a client's request.
func (r *exploredRun) recordBranches(record store.Record) (all []branch) {
	if r.faultsLeft[Deletion] > 0 && r.isLockZnode(record) {
		all = append(all, branch{kind: deleteZnode, name: record.Name})
	}
	switch {
	case !record.CanExpire():
	case record.Kind == store.Container || !r.mayBeRenewed(record):
		all = append(all, branch{kind: endRecord, name: record.Name})
	case r.faultsLeft[Expiry] > 0:
		all = append(all, branch{kind: outlastRecord, name: record.Name})
	}
	return all
}

// isLockZnode reports whether an operator may delete a znode. A persistent znode outside the lock's path holds lasting
// data, such as an epoch.
func (r *exploredRun) isLockZnode(record store.Record) bool {
	isBelowLock := strings.HasPrefix(record.Name, serviceOf(r.plan).Path("")+"/")
	isTemporary := record.Kind == store.Ephemeral || record.Kind == store.Volatile
	return !record.Composite && (isBelowLock || isTemporary)
}

// mayBeRenewed reports whether a live client that has written a record still has something to do before the record
// expires. A holder without a message or timer has not, and only the bound on its hold protects the record.
func (r *exploredRun) mayBeRenewed(record store.Record) bool {
	for i := range r.clients {
		onlyHolds := r.isHolding(i) && r.nextDue(i) == forever
		if r.history[i].writtenRecords.has(record.Name) && !onlyHolds {
			return true
		}
	}
	return false
}

func (r *exploredRun) hasLease() bool {
	return slices.ContainsFunc(r.records[0], func(record store.Record) bool { return record.CanExpire() })
}

// listingLength returns the number of names in the reply to a request, or 0 if the request does not list children.
func (r *exploredRun) listingLength(request sim.Choice) (n int) {
	if request.Message.Tag().Op != trace.GetChildren {
		return 0
	}
	parent := request.Message.Describe().Path
	for _, record := range r.records[0] {
		if path.Dir(record.Name) == parent {
			n++
		}
	}
	return n
}

// clientFault returns the fault that the budget still allows on client i now, and whether there is one.
func (r *exploredRun) clientFault(i int) (fault.Kind, bool) {
	service := serviceOf(r.plan)
	switch r.faultsLeft {
	case oneCrash:
		return fault.Crash, true
	case oneLostConnection:
		return fault.Disconnect, true
	case oneLostReply:
		_, replyInFlight := r.inFlight(r.nodes.clients[i], r.nodes.standalone())
		return fault.Disconnect, replyInFlight
	case oneExpiry:
		if service.Sessions {
			return fault.Expire, true
		}
		return fault.Disconnect, r.holdsDatabaseLock(i)
	}
	return 0, false
}

func (r *exploredRun) holdsDatabaseLock(i int) bool {
	return slices.ContainsFunc(r.records[0], func(record store.Record) bool {
		return record.Kind == store.Transaction && r.history[i].writtenRecords.has(record.Name)
	})
}

func (r *exploredRun) canSufferFault(i int) bool {
	kind, allowed := r.clientFault(i)
	phase := r.proc(i).Phase
	isRunning := phase != trace.NotStarted && phase != trace.Done
	return allowed && isRunning && r.sim.Can(fault.Fault{Kind: kind, Node: r.clientNames[i]}) == nil
}

// take extends the run by one of its branches.
func (r *exploredRun) take(b branch) {
	c := &r.clients[b.client]
	node, server := r.nodes.clients[b.client], r.nodes.standalone()
	switch b.kind {
	case startClient:
		r.startProcess(node)
		c.log.add(b)
	case toServer:
		r.deliverRequest(b)
	case toClient:
		r.deliverNext(node, server)
		c.log.add(b)
	case wakeClient:
		r.fireTimer(node, scenarios.ScriptStep{Count: b.arg})
		c.wakeups++
		c.log.add(b)
	case redial:
		r.fireTimer(node, scenarios.ScriptStep{Text: label.RetryTimer})
		c.log.add(b)
	case endHold:
		r.performAt(scenarios.Release, node)
		c.log.add(b)
	case leave:
		r.performAt(scenarios.Release, node)
		r.exchange(node, anyClass)
		r.serverLog.add(b, c.log, c.reads)
	case serverTimer:
		r.fireOnServer(b.client, b.name)
		r.serverLog.add(b)
	case endSession:
		r.endCrashedSession(b.client)
		r.serverLog.add(b, c.reads)
	case injectFault:
		r.injectClientFault(b)
	case endRecord:
		r.expireByTime(b.name)
		r.serverLog.add(b)
	case outlastRecord:
		r.faultsLeft = noFaults
		r.sawFault = true
		r.noteStall()
		r.expireByTime(b.name)
		r.serverLog.add(b)
	case deleteZnode:
		r.faultsLeft = noFaults
		r.deleteAsOperator(b.name)
		r.serverLog.add(b)
	}
	for i := range r.clients {
		if r.proc(i).Health == trace.Crashed {
			r.deliver(i) // these messages are lost, so their time of arrival does not matter
		}
	}
}

// deliverRequest delivers a client's next message. ZooKeeper's reads stay out of the server's log, because the order of
// two clients' reads affects no node.
func (r *exploredRun) deliverRequest(b branch) {
	node, server := r.nodes.clients[b.client], r.nodes.standalone()
	request, _ := r.inFlight(server, node)
	if n := r.listingLength(request); n > 1 {
		r.setChildOrder(store.ChildOrders(n)[b.arg])
	}
	op := request.Message.Tag().Op
	r.deliverNext(server, node)
	c := &r.clients[b.client]
	c.delivered++
	if slices.Contains([]trace.Op{trace.Exists, trace.Get, trace.GetChildren}, op) {
		c.reads.add(b, r.serverLog)
	} else {
		r.serverLog.add(b)
	}
}

func (r *exploredRun) injectClientFault(b branch) {
	kind, _ := r.clientFault(b.client)
	r.faultsLeft = noFaults
	r.injectAt(kind, r.nodes.clients[b.client])
	c := &r.clients[b.client]
	c.sessionLeft = kind == fault.Crash && serviceOf(r.plan).Sessions
	if kind == fault.Expire {
		r.serverLog.add(b, c.reads)
		return
	}
	// The server learns of the fault from a later message. Which requests are lost depends on how many have arrived.
	b.arg = c.delivered
	c.log.add(b)
}

// endCrashedSession lets a crashed client's session expire, which is no further fault.
func (r *exploredRun) endCrashedSession(i int) {
	r.clients[i].sessionLeft = false
	expiry := fault.Fault{Kind: fault.Expire, Node: r.clientNames[i]}
	if r.sim.Can(expiry) == nil { // the client may have closed the session
		r.perform(scenarios.ScriptStep{Kind: scenarios.Inject, Fault: expiry})
		r.inspectServers()
	}
}

func (r *exploredRun) expireByTime(name string) {
	r.expire(r.records[0][store.Find(r.records[0], name)])
}

func anyClass(trace.Class) bool { return true }

func (r *exploredRun) deleteAsOperator(znode string) {
	operator := r.nodes.operator
	r.startProcess(operator)
	r.exchange(operator, anyClass)
	r.operate("delete", znode)
	r.exchange(operator, func(c trace.Class) bool { return c == trace.Request })
}

// exceedsWakeups reports whether a branch fires a timer beyond maxWakeups.
func (r *exploredRun) exceedsWakeups(b branch) bool {
	return b.kind == wakeClient && r.clients[b.client].wakeups >= maxWakeups
}

// mustHappen reports whether a run cannot postpone a branch forever. A fault need not happen, a client need not arrive,
// and a client that holds no lock may stay connected.
func (r *exploredRun) mustHappen(b branch) bool {
	switch b.kind {
	case injectFault, outlastRecord, deleteZnode, startClient, leave:
		return false
	}
	return true
}

// checkDeadlock reports a violation if a client is busy, and none of the run's branches must happen.
func (r *exploredRun) checkDeadlock(branches []branch) {
	if r.world.Err() != nil {
		return // a runtime error has stopped the run
	}
	canProgress := r.hasLease() || slices.ContainsFunc(branches, r.mustHappen)
	if i := r.busyClient(); i >= 0 && !canProgress {
		r.report(violation{kind: Stuck, client: i})
	}
}
