package check

import (
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/service/account"
)

// move is a transition of the model.
type move struct {
	kind   moveKind
	client uint8
	arg    uint16
}

type moveKind uint8

const (
	serve       moveKind = iota // the server executes the client's first pending request; for arg, see childOrders
	serveLate                   // like serve, but just before the keys expire
	serveSlowly                 // like serve, but the reply stays in flight; see mayLoseReplyLater
	timeOut                     // the server aborts a statement that has waited too long for a lock
	receive                     // a delayed message reaches the client
	reconnect
	fire          // the timer or deadline with index arg fires
	proceed       // the client finishes holding or idling
	access        // a request reaches the account
	advanceClock  // the server's clock advances while the client holds the lock
	expireRecord  // the record with index arg expires
	expireSession // the abandoned session that owns the record with index arg expires
	expireEarly   // an Expiry fault removes the record with index arg, which a client relies on
	touch         // an operator writes to the znode with index arg
	replace       // an operator deletes the empty znode with index arg, and creates it again

	// Each of these injects a Fault. For arg, see faultMoves.
	injectCrash
	injectLostRequest
	injectLostReply
	injectLostConnection
	injectExpiry
	injectRestart
	injectDeletion
	injectTakeover

	numMoveKinds
)

// moveTraits describes a kind of move.
type moveTraits struct {
	hasClient     bool   // the move concerns a particular client, which has therefore started
	needsOperator bool   // a replay leaves the move to an operator process
	fault         *Fault // the fault that the move consumes from the budget, or nil
}

var moveTable = [numMoveKinds]moveTraits{
	serve:                {hasClient: true},
	serveLate:            {hasClient: true},
	serveSlowly:          {hasClient: true},
	timeOut:              {hasClient: true},
	receive:              {hasClient: true},
	reconnect:            {hasClient: true},
	fire:                 {hasClient: true},
	proceed:              {hasClient: true},
	access:               {hasClient: true},
	advanceClock:         {hasClient: true},
	expireRecord:         {},
	expireSession:        {},
	expireEarly:          {fault: new(Expiry)},
	touch:                {needsOperator: true},
	replace:              {needsOperator: true},
	injectCrash:          {fault: new(Crash), hasClient: true},
	injectLostRequest:    {fault: new(LostRequest), hasClient: true},
	injectLostReply:      {fault: new(LostReply), hasClient: true},
	injectLostConnection: {fault: new(LostConnection), hasClient: true},
	injectExpiry:         {fault: new(Expiry), hasClient: true},
	injectRestart:        {fault: new(Restart), hasClient: true},
	injectDeletion:       {fault: new(Deletion), needsOperator: true},
	injectTakeover:       {fault: new(Takeover)},
}

// injections holds the kind of move that injects each fault.
var injections = [NumFaults]moveKind{
	Crash:          injectCrash,
	LostRequest:    injectLostRequest,
	LostReply:      injectLostReply,
	LostConnection: injectLostConnection,
	Expiry:         injectExpiry,
	Restart:        injectRestart,
	Deletion:       injectDeletion,
	Takeover:       injectTakeover,
}

func faultMove(f Fault, client, arg int) move {
	return move{injections[f], uint8(client), uint16(arg)}
}

// faultsIn counts the faults that a path consumes from the budget.
func faultsIn(path []move) (used Budget) {
	for _, mv := range path {
		if f, ok := mv.fault(); ok {
			used[f]++
		}
	}
	return used
}

// fault returns the fault that the move consumes from the budget, if any.
func (mv move) fault() (Fault, bool) {
	if f := moveTable[mv.kind].fault; f != nil {
		return *f, true
	}
	return 0, false
}

func (mv move) hasClient() bool     { return moveTable[mv.kind].hasClient }
func (mv move) needsOperator() bool { return moveTable[mv.kind].needsOperator }

// isTimer reports whether the move ends a pause, or lets a timeout or a deadline pass.
func (mv move) isTimer() bool { return mv.kind == fire || mv.kind == timeOut }

// expiresRecord reports whether the move ends the lifetime of a record, with or without a fault.
func (mv move) expiresRecord() bool { return mv.kind == expireRecord || mv.kind == expireEarly }

// enabledMoves appends the moves that are enabled in w to list.
func (m *model) enabledMoves(w *world, list []move) []move {
	for i := range w.clients {
		if !m.hasTwin(w, i, i-1) {
			list = m.clientMoves(w, i, list)
		}
	}
	var abandoned [MaxClients]bool // each client's abandoned sessions expire in order
	for k := range w.server.Records {
		r := &w.server.Records[k]
		switch owner := r.Session % len(w.clients); {
		case r.CanExpire():
			m.observed.sawLeases = m.observed.sawLeases || r.Kind != store.Container
			m.observed.longestLease = max(m.observed.longestLease, r.TTL)
			if r.Kind == store.Timestamp {
				m.noteStoredTimestamp()
			}
			if !m.isProtected(w, k) {
				list = append(list, move{kind: expireRecord, arg: uint16(k)})
			} else if w.faultsLeft[Expiry] > 0 {
				list = append(list, move{kind: expireEarly, arg: uint16(k)})
			}
		case r.Kind == store.Ephemeral && !abandoned[owner] && w.expiresNext(r.Session):
			list = append(list, move{expireSession, uint8(owner), uint16(k)})
			abandoned[owner] = true
		}
		if w.touches < w.goal.touches && w.isHoldersZnode(r) {
			list = append(list, move{kind: touch, arg: uint16(k)})
		}
		if w.canReplace(r) {
			list = append(list, move{kind: replace, arg: uint16(k)})
		}
	}
	if w.faultsLeft != [NumFaults]uint8{} {
		list = m.faultMoves(w, list)
	}
	return list
}

// Reduction: order of abandoned sessions.
//
// Invariant: the sessions that one client has abandoned expire oldest first, at any step.
//
// Weakens: a PASS assumes that order. It holds on one server, because the sessions have the same timeout and the older
// one fell silent first.
//
// Tests: TestBuiltInRecipeVerdicts.

// expiresNext reports whether a session is the oldest one that its client has stopped using.
func (w *world) expiresNext(session int) bool {
	owner := session % len(w.clients)
	unused := w.sessionAbandoned(owner) || session != int(w.session(owner))
	return unused && !w.hasOlderSession(session)
}

// hasOlderSession reports whether an earlier session of the same client still has an ephemeral znode.
func (w *world) hasOlderSession(session int) bool {
	return slices.ContainsFunc(w.server.Records, func(r store.Record) bool {
		return r.Kind == store.Ephemeral && r.Session < session && (session-r.Session)%len(w.clients) == 0
	})
}

func (m *model) clientMoves(w *world, i int, list []move) []move {
	c := &w.clients[i]
	add := func(enabled bool, kind moveKind, arg int) {
		if enabled {
			list = append(list, move{kind, uint8(i), uint16(arg)})
		}
	}
	add(c.CanReceive, receive, 0)
	add(c.Offline, reconnect, 0)
	if len(c.Calls) > 0 && !c.Offline {
		for order := range max(1, len(m.childOrders(w, i))) {
			add(w.canServe(i), serve, order)
		}
		add(w.canTimeOut(i), timeOut, 0)
		add(m.mayLoseReplyLater(w, i), serveSlowly, 0)
		add(c.Calls[0].Command != nil && m.dependsOnTTL(w, i), serveLate, 0)
	}
	add(c.Access != nil || c.pendingWrite.Write, access, 0)
	add(c.CanProceed, proceed, 0)
	for k, t := range c.Timers {
		m.observed.sawWidenedLoop = m.observed.sawWidenedLoop || t.After == recipe.LoopDeadline
		add(true, fire, k)
	}
	add(m.clockAdvance(w, i) > 0, advanceClock, 0)
	return list
}

// Reduction: two values of a TTL.
//
// Invariant: a request that reads a TTL sees its full value in a serve move, and the lowest that it can reach in a
// serveLate move; see minTTL. The second move is omitted if it has the same effect as the first.
//
// Weakens: a PASS covers recipes that compare a TTL with one threshold. Only random runs enter a branch that needs a
// value between two thresholds.
//
// Tests: TestSearchWithoutRandomRuns.

// dependsOnTTL reports whether client i's first pending request has another effect just before the keys expire.
func (m *model) dependsOnTTL(w *world, i int) bool {
	op := store.Op{Kind: store.Serve, Session: w.session(i), Request: w.clients[i].Calls[0].Request}
	early := m.server.Apply(w.server, op)
	if !early.ReadsTTL {
		return false
	}
	op.Kind = store.ServeLate
	op.Arg = m.minTTL(w).Milliseconds()
	late := m.server.Apply(w.server, op)
	isSkippedWhenLate := func(name string) bool { return !slices.Contains(late.Renewals, name) }
	return late.To != early.To || late.Reply != early.Reply || slices.ContainsFunc(early.Renewals, isSkippedWhenLate)
}

// apply applies a move to w. Any violation that it causes is left in w.violation.
func (m *model) apply(w *world, mv move) {
	if m.blocksClockAdvance(w, mv) {
		return
	}
	i := int(mv.client)
	c := &w.clients[i]
	c.started = c.started || mv.hasClient()
	f, isFault := mv.fault()
	if isFault {
		w.faultsLeft[f]--
		m.observed.faultsFired[f] = true
		w.sawFault = w.sawFault || f != Crash
		w.faultAffectsAll = w.faultAffectsAll || !w.isLocal(f) || mv.kind == expireEarly
	}
	switch mv.kind {
	case serve:
		m.serveInOrder(w, i, int(mv.arg))
	case serveLate:
		m.serve(w, i, store.ServeLate)
	case serveSlowly:
		m.serveSlowly(w, i)
	case timeOut:
		m.serve(w, i, store.TimeOut)
	case receive:
		m.applyInput(w, i, client.Input{Kind: client.Receive})
	case reconnect:
		m.reconnect(w, i)
	case fire:
		m.noteSleepInTransaction(w, i)
		m.ageLeases(w, i, int(mv.arg))
		if c.Timers[mv.arg].OnServer {
			m.applyServerOp(w, store.Op{Kind: store.TimeOut, Session: w.session(i)}, byServer)
		} else {
			m.applyInput(w, i, client.Input{Kind: client.Fire, Arg: uint32(mv.arg)})
		}
	case proceed:
		m.noteStaleReadings(w, i)
		m.ageWaiterLeases(w, i)
		m.applyInput(w, i, client.Input{Kind: client.Proceed})
	case access:
		if c.pendingWrite.Write {
			w.applyAccess(i, c.pendingWrite)
			c.pendingWrite = account.Access{}
		} else {
			m.applyInput(w, i, client.Input{Kind: client.AccountReply, Arg: boolToUint32(w.applyAccess(i, *c.Access))})
		}
	case advanceClock:
		m.applyServerOp(w, store.Op{Kind: store.Advance, Arg: m.clockAdvance(w, i).Milliseconds()}, byServer)
		c.clockAdvanced = true
	case expireEarly:
		w.noteStall()
		fallthrough
	case expireRecord:
		m.applyServerOp(w, store.Op{Kind: store.Remove, Arg: int64(mv.arg)}, byServer)
	case expireSession:
		m.applyServerOp(w, store.Op{Kind: store.EndSession, Session: int32(w.server.Records[mv.arg].Session)}, byServer)
	case touch:
		w.touches++
		m.applyServerOp(w, store.Op{Kind: store.Touch, Arg: int64(mv.arg)}, byOperator)
	case replace:
		m.replaceParent(w, int(mv.arg))
	default:
		m.applyFault(w, f, i, int(mv.arg))
	}
	m.resumeOrphans(w)
	m.normalize(w)
}

func boolToUint32(b bool) uint32 {
	if b {
		return 1
	}
	return 0
}
