package check

import (
	"context"
	"slices"
	"strings"
	"time"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/database"
	"lockstep/internal/recipe"
	"lockstep/internal/service/account"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/scenarios"
	"lockstep/trace"
)

// model is the transition system that the exhaustive search explores. The moves that are enabled in a state, and their
// effects, depend only on that state and on modelInputs.
type model struct {
	modelInputs
	ctx context.Context

	// These fields memoize transitions and solo runs. They only grow, and an entry never changes.
	server      *store.Model
	automata    []*client.Automaton // indexed by client; see hasTwin for which clients share one
	tokens      *tokenIndex         // nil if the recipe does not use unique()
	timingCache map[timingQuery]time.Duration

	observed modelObservations
}

// modelInputs holds what a model derives from its plan and options. It does not change after newModel returns.
type modelInputs struct {
	plan      *scenarios.Plan
	recipe    *recipe.Recipe // instrumented copy of the plan's recipe
	rules     *rules
	deletable lockZnodes

	// maxHold holds each client's longest hold. It decides which leases can expire without a fault; see isProtected.
	// It is forever if the service has sessions.
	maxHold []time.Duration
	bounds  timeBounds // limits that a replayed counterexample must obey
	budget  Budget

	// These come from the recipe's source, so they may be set although no run reaches that code.
	hasBackground  bool // the recipe starts background tasks
	sharedLock     bool // several clients may hold the lock at once
	readsWallClock bool // the recipe uses wall_clock()
	sortsByNumber  bool // the recipe uses by_number()

	// Each of these controls a reduction, which the named function justifies.
	delayedDelivery   bool                     // replies and notifications arrive in separate moves; see serve
	alwaysPrompt      bool                     // no fault delays a message or a write; see mayLoseReplyLater, closeConnection and orphaning
	instantTimestamps bool                     // a fresh clock reading in a request stops the clock; see blocksClockAdvance
	tokenTwins        [MaxClients]bool         // the client differs from the previous one only in its tokens; see hasTwin
	unorderedListings map[trace.SourcePos]bool // listings whose order the recipe cannot observe; see childOrders
}

// world is one state of the model, unpacked so that moves can modify it.
type world struct {
	propertyChecker
	clients    []clientState
	server     *store.State
	faultsLeft [NumFaults]uint8
	inSoloRun  bool // the state belongs to a soloRun, which tracks time itself

	// onTransition, if set, is called for each transition of a client.
	onTransition func(i int, t *client.Transition)
}

type clientState struct {
	*client.State
	leaseUsage
	leases         nameSet        // records whose lifetime the client has started or renewed
	leaseAge       time.Duration  // time slept while holding the lock since the last renewal; see model.ageLeases
	pendingWrite   account.Access // account write that is still in flight after a crash, or the zero value
	formerSessions uint8          // number of sessions or connections that restarts and expiries have replaced
	started        bool           // the client has made a move, and has not finished
	clockAdvanced  bool           // the server's clock has advanced during the current hold
}

func newModel(ctx context.Context, p *scenarios.Plan, o *Options, a recipe.Abstraction) (*model, error) {
	recipe, err := p.Recipe.Instrumented(a)
	if err != nil {
		return nil, err
	}
	m := &model{
		plan:            standalonePlan(p),
		recipe:          recipe,
		rules:           newRules(p, o),
		maxHold:         holdTimes(p),
		bounds:          newTimeBounds(p, o),
		budget:          o.Budget,
		alwaysPrompt:    o.alwaysPrompt,
		delayedDelivery: o.Late || len(p.Invariants) > 0,
		ctx:             ctx,
		timingCache:     map[timingQuery]time.Duration{},
	}
	instrumented := *m.plan
	instrumented.Recipe = recipe
	setup := instrumented.Setup(0, false)
	m.deletable = lockZnodes{paths: setup.Locks, temporary: o.temporaryZnodes}
	m.observed.temporaryZnodes = o.temporaryZnodes
	m.unorderedListings, _ = recipe.UnorderedListings()
	m.sharedLock = recipe.Mentions("share")
	_, m.sortsByNumber = recipe.Uses("by_number")
	_, m.hasBackground = recipe.Uses("background")
	if serviceOf(p).Sessions { // a live client keeps its session, so it may hold the lock indefinitely
		m.maxHold = slices.Repeat([]time.Duration{forever}, len(p.Processes))
	}
	m.server, err = serviceModels[recipe.On].newStore(recipe, &setup, o)
	_, m.readsWallClock = recipe.Uses("wall_clock")
	if m.readsWallClock && err == nil {
		m.server.ExposeClock()
		m.instantTimestamps = o.Budget[Expiry] == 0
		m.delayedDelivery = m.delayedDelivery || !m.instantTimestamps // a client may also stall before it reads its clock
	}
	if recipe.Mentions("unique") {
		m.tokens = newTokenIndex(p.Processes)
	}
	symmetric := allowsSymmetry(p, recipe, o)
	for i, name := range p.Processes {
		if symmetric && i > 0 && haveSameRole(p, &o.goal, i, i-1) {
			if m.tokens == nil {
				m.automata = append(m.automata, m.automata[i-1])
				continue
			}
			m.tokenTwins[i] = err == nil && m.server.SessionID(0) == 0
		}
		m.automata = append(m.automata, client.New(client.Config{
			Name:            name,
			Program:         setup.Program,
			Service:         serviceOf(p),
			Connect:         serviceModels[recipe.On].connect,
			DelayedDelivery: m.delayedDelivery,
			IgnoresDelays:   m.recipe.IgnoresDelays(),
			NewSession:      p.World.NewSession,
			Visible:         visibleToClient(recipe),
			OnUnmodelled:    m.noteOperation,
		}))
	}
	return m, err
}

func (m *model) close() {
	for _, a := range m.automata {
		a.Close()
	}
}

func (m *model) memoryUsage() int {
	n := m.server.Bytes + 64*len(m.timingCache)
	for _, a := range slices.Compact(slices.Clone(m.automata)) {
		n += a.Bytes
	}
	return n
}

// noteUnmodelled records a reason why the search cannot prove the lock correct, unless noteStoredTimestamp has given
// one that replaces all others.
func (m *model) noteUnmodelled(reason string) {
	if !m.observed.storesTimeInZnode && !slices.Contains(m.observed.unmodelledReasons, reason) {
		m.observed.unmodelledReasons = append(m.observed.unmodelledReasons, reason)
	}
}

func (m *model) newWorld() *world {
	n := len(m.automata)
	return &world{propertyChecker: newPropertyChecker(m.rules, &m.observed.observations, n), clients: make([]clientState, n)}
}

// initialState returns the state in which every client has run until it first blocks.
func (m *model) initialState(b Budget) *world {
	w := m.newWorld()
	w.server = m.server.States[0]
	for f, n := range b {
		w.faultsLeft[f] = uint8(n)
	}
	for i, a := range m.automata {
		w.clients[i].State = a.States[0]
	}
	for i := range w.clients {
		m.applyInput(w, i, client.Input{Kind: client.Start})
	}
	m.normalize(w)
	return w
}

// copyFrom overwrites w with a copy of another state and returns w.
func (w *world) copyFrom(from *world) *world {
	copy(w.clients, from.clients)
	copy(w.history, from.history)
	copy(w.holds, from.holds)
	w.sharedHistory = from.sharedHistory
	w.server = from.server
	w.faultsLeft = from.faultsLeft
	w.violation = violation{}
	w.gaveUp = false
	return w
}

// session returns the number that identifies client i's current session on the server.
func (w *world) session(i int) int32 {
	return int32(int(w.clients[i].formerSessions)*len(w.clients) + i)
}

// hasSession reports whether the server has an open session for client i.
func (w *world) hasSession(i int) bool {
	return !w.history[i].sessionExpired && w.clients[i].Proc.ConnState != trace.SessionExpired
}

// ownsRecords reports whether the server has a record that is tied to client i's session or connection.
func (w *world) ownsRecords(i int) bool {
	return slices.ContainsFunc(w.server.Records, func(r store.Record) bool {
		hasOwner := r.Kind == store.Ephemeral || r.Kind == store.Transaction
		return hasOwner && r.Session == int(w.session(i))
	})
}

// transition returns what client i would do in w on receiving an input.
func (m *model) transition(w *world, i int, in client.Input) *client.Transition {
	if m.tokens != nil {
		in.Tokens = m.tokens.inUse(w, i, in.Message)
	}
	if m.readsWallClock {
		in.Now = w.server.Now()
	}
	if in.Kind == client.Start || in.Kind == client.Reconnect {
		in.Session = m.server.SessionID(w.session(i)) // distinct IDs make clients non-interchangeable; see hasTwin
	}
	t := m.automata[i].Step(w.clients[i].State, in)
	if t.ClockRead != nil {
		m.noteWallClock(i, w.clients[i].State, in, t)
	}
	return t
}

// applyInput delivers an input to client i, and updates w with the resulting transition.
func (m *model) applyInput(w *world, i int, in client.Input) {
	c := &w.clients[i]
	t := m.transition(w, i, in)
	c.State = t.To
	for k := range t.Events {
		w.handleEvent(i, &t.Events[k])
		if t.Events[k].Kind == client.Released {
			for other := range w.clients {
				w.clients[other].countedHolders &^= 1 << i
			}
			c.clockAdvanced = false
			if !c.Background { // a background task may keep renewing the lease
				w.history[i].writtenRecords = ""
			}
		}
	}
	w.holds[i] = c.Holds
	if c.HaltErr != nil {
		if reason := unsupportedReason(c.HaltErr); reason != "" {
			m.observed.unsupportedFeature = reason
		}
		w.report(violation{kind: RuntimeError, client: i})
	}
	if w.onTransition != nil {
		w.onTransition(i, t)
	}
}

// execute runs a client's request on the server, without delivering the reply or notifications.
func (m *model) execute(w *world, i int, call client.Call, kind store.OpKind) *store.Effect {
	if isCloseRequest(call) {
		kind = store.EndSession
		w.history[i].sessionExpired = true
	}
	if call.Canceled && w.cancelsStatement(i) {
		kind = store.Cancel
	}
	op := store.Op{Kind: kind, Session: w.session(i), Request: call.Request}
	if kind == store.ServeLate {
		op.Arg = m.minTTL(w).Milliseconds()
	}
	e := m.server.Apply(w.server, op)
	resumed := w.server.Running(op.Session) // a later step of a SQL statement is not a new request
	w.server = e.To
	var request *trace.Msg
	if w.history[i].deletedZnode != "" {
		request = new(zktrace.Request(call.ZK))
	}
	if resumed {
		w.noteChanges(i, e.Changes)
	} else {
		w.noteRequest(i, request, e.Changes)
		if w.history[i].isArriving() {
			w.history[i].noteTry(describeTry(call.Request))
		}
	}
	if m.budget[Deletion] > 0 {
		m.noteTemporaryZnodes(e.Changes)
	}
	for _, name := range e.Renewals {
		m.noteRenewal(w, i, name)
	}
	if e.Unmodelled != "" {
		m.noteOperation(e.Unmodelled, call.At)
	}
	m.noteWait(w, i, call.At)
	m.noteMissingZnode(call, e.Reply)
	if e.ReadsClock && m.observed.clockRead == nil {
		m.observed.clockRead = new(call.At)
	}
	if m.observed.clockRead != nil && w.hasCompetingTimestamps() {
		m.noteUnmodelled(msg.T("unmodelled.timestamps", "at", position(m.recipe, *m.observed.clockRead)))
	}
	return e
}

// describeTry returns those parts of a request's message in a trace that findings.Tries compares.
func describeTry(r *store.Request) *trace.Msg {
	switch {
	case r.ZK != nil:
		return new(zktrace.Request(r.ZK))
	case r.SQL != "":
		return &trace.Msg{Purpose: trace.Plain, Text: database.OneLine(r.SQL, r.Values...)}
	}
	return &trace.Msg{Purpose: trace.Plain, Text: strings.Join(r.Command, " ")}
}

// preview returns the effect that a client's first pending request would have.
func (m *model) preview(w *world, i int) *store.Effect {
	return m.server.Apply(w.server, store.Op{Session: w.session(i), Request: w.clients[i].Calls[0].Request})
}

func isCloseRequest(call client.Call) bool {
	_, ok := call.ZK.(*wire.CloseRequest)
	return ok
}

// Reduction: prompt delivery.
//
// Invariant: unless delayedDelivery is set, a reply or notification reaches its client in the move that sends it. The
// exceptions are the reply that ends a blocking pop, a reply that may be lost later (see mayLoseReplyLater), and a
// hangup that ends a hold (see closeConnection).
//
// Soundness: receiving a message changes only the receiver, and its next request waits for a move of its own. The
// receipt can therefore move ahead of the moves of other clients. The client enters its hold earlier, but leaves it
// only by a later move, so no overlap is lost. A timer that would fire before the receipt can fire before the request
// is served instead. For a reply that never arrives, see faultMoves. Delivery is delayed where the moment of receipt
// shows: in a scenario's invariants, and in a reading of the wall clock by a client that may stall. [Options.Late]
// delays it always.
//
// Tests: TestDeliveryIsDelayedWhereItShows, TestTimersFireDuringRequests, TestReductionsPreserveVerdicts.

// serve executes client i's first pending request, or the next step of it, and delivers any reply and notifications.
func (m *model) serve(w *world, i int, kind store.OpKind) {
	e := m.execute(w, i, w.clients[i].Calls[0], kind)
	m.notify(w, e.Notifications)
	if e.Reply != nil {
		m.applyInput(w, i, client.Input{Kind: client.Reply, Message: e.Reply})
	}
}

// applyServerOp applies a server transition that is not a client request, such as an expiry, and delivers its
// notifications.
func (m *model) applyServerOp(w *world, op store.Op, by agent) {
	e := m.server.Apply(w.server, op)
	advanced := w.server.Now() != e.To.Now()
	w.server = e.To
	w.noteRemovals(e.Changes, by)
	if m.readsWallClock && advanced {
		m.postponeStarts(w)
	}
	m.notify(w, e.Notifications)
}

func (m *model) notify(w *world, all []store.Notification) {
	for _, n := range all {
		for i := range w.clients {
			isRecipient := n.To == store.AllSessions || n.To == int(w.session(i))
			if isRecipient && w.clients[i].Observes(n.Message) {
				m.applyInput(w, i, client.Input{Kind: client.Notify, Message: n.Message})
			}
		}
	}
}

// dropEndedLeases forgets client i's leases that no longer exist, or on which it no longer relies.
func (w *world) dropEndedLeases(i int) {
	c := &w.clients[i]
	leases, spent := c.leases, c.timeUsed
	c.leases = ""
	c.timeUsed = ""
	for _, r := range w.server.Records {
		if r.TTL > 0 && leases.has(r.Name) && w.history[i].writtenRecords.has(r.Name) {
			c.leases = c.leases.with(r.Name)
			c.timeUsed = c.timeUsed.with(r.Name, spent.get(r.Name))
		}
	}
}

// Reduction: erased history.
//
// Invariant: a state keeps a fact about the past only while a property or a move can still read it. A finished client
// keeps its account write in flight, and whether it saw the latest balance. The age of a lease is kept while the client
// relies on that lease, and a count of requests stops just above its limit.
//
// Soundness: states that differ only in erased facts have the same moves and the same violations.
//
// Tests: TestFencingPreventsLostUpdates, TestTTLAgesWhileClientsWait, TestRequestLimit.

// Reduction: immediate close.
//
// Invariant: unless delivery is delayed, a request to close a session is served in the move that sends it, provided
// that the close ends nothing: no record, no hold and no background task.
//
// Soundness: such a close changes nothing on the server, and the client does nothing while it waits for the reply. No
// other client and no property can tell when it happens.
//
// Tests: TestEnvironmentDependentBugs, TestCloseEndsHoldsAndTasksInAMoveOfItsOwn.

// closeEndsNothing reports whether the end of client i's session would affect no record, hold or task.
func (w *world) closeEndsNothing(i int) bool {
	c := &w.clients[i]
	return len(c.Holds) == 0 && !c.Background && !w.ownsRecords(i)
}

// normalize puts the state in canonical form after a move and checks the invariants. It erases history that no longer
// matters, and performs each immediate close.
func (m *model) normalize(w *world) {
	for i := range w.clients {
		c := &w.clients[i]
		closing := len(c.Calls) > 0 && isCloseRequest(c.Calls[0])
		if closing && !m.delayedDelivery && w.closeEndsNothing(i) {
			m.serve(w, i, store.Serve)
		}
		if c.Finished {
			w.noteStop(i)
			*c = clientState{State: c.State, pendingWrite: c.pendingWrite}
		}
		if c.leases == "" || len(c.Holds) == 0 {
			c.leaseAge = 0
		}
		if c.leases != "" {
			w.dropEndedLeases(i)
		}
		if c.leases == "" || !w.history[i].acquiring {
			c.countedHolders = 0
		}
	}
	w.checkInvariants(m.plan, func(i int) *trace.Proc { return &w.clients[i].Proc })
}
