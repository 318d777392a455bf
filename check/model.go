package check

import (
	"context"
	"math"
	"reflect"
	"slices"
	"time"

	"lockstep/check/internal/client"
	"lockstep/check/internal/store"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
	"lockstep/zk/zktrace"
)

// model is the transition system that the exhaustive search explores.
type model struct {
	ctx          context.Context
	plan         *scenarios.Plan
	recipe       *lock.Recipe // instrumented
	rules        *rules
	hold         time.Duration // the longest that a client holds the lock
	background   bool          // the recipe starts background tasks
	shared       bool          // several clients may hold the lock at once
	delayed      bool
	wallClock    bool // the recipe uses wall_clock()
	expiries     int  // the budget of Expiry faults
	promptStamps bool // see clockHeld
	locks        map[string]int
	server       *store.Model
	automata     []*client.Automaton // by client; interchangeable clients share one
	tokens       *tokenIndex         // nil if the recipe makes no tokens
	timing       map[timingQuery]time.Duration
	abstraction  lock.Abstraction

	// What the search has come across.
	unmodelled   []string
	fired        [Faults]bool
	sleptOnLease bool
	widened      bool
	leases       bool
	timestamps   bool
	clockRead    *trace.Spot
	unsupported  string // see unsupportedReason; it ends the search
	keepsClock   bool
}

// world is one state of the model, unpacked so that moves can change it.
type world struct {
	judge
	clients []clientState
	server  *store.State
	left    [Faults]uint8
	alone   bool // it belongs to a solo run, which keeps its own time

	// observe, if set, is called for each transition of a client.
	observe func(i int, t *client.Transition)
}

type clientState struct {
	*client.State
	aging
	leased    nameSet       // records whose lifetime it has started or renewed
	leaseAge  time.Duration // how long it has slept since, while holding the lock; see model.age
	lateToken int64         // of a write to the account that outlives a crash
	lateWrite bool
	restarts  uint8
	started   bool // it has made a move
	worked    bool // the server's clock has advanced during its current hold
}

func newModel(ctx context.Context, p *scenarios.Plan, o *Options, a lock.Abstraction) (*model, error) {
	recipe, err := p.Recipe.Instrumented(a)
	if err != nil {
		return nil, err
	}
	m := &model{ctx: ctx, plan: standalone(p), recipe: recipe, rules: newRules(p, o), hold: holdTime(p),
		delayed: o.Late || len(p.Always) > 0, timing: map[timingQuery]time.Duration{}, abstraction: a, expiries: o.Budget[Expiry]}
	instrumented := *m.plan
	instrumented.Recipe = recipe
	setup := instrumented.Setup(0, false)
	m.locks = setup.Locks
	m.shared = recipe.Mentions("share")
	_, m.background = recipe.Uses("background")
	if serviceOf(p).Sessions {
		m.hold = math.MaxInt64 / 2 // a session lasts as long as its client
	}
	m.server, err = serviceModels[recipe.On].newStore(recipe, &setup, o)
	if _, m.wallClock = recipe.Uses("wall_clock"); m.wallClock && err == nil {
		m.server.ExposeClock()
		m.promptStamps = o.Budget[Expiry] == 0
		m.delayed = m.delayed || !m.promptStamps // a client may also stall before it reads its clock
	}
	if recipe.Mentions("unique") {
		m.tokens = newTokenIndex(p.Processes)
	}
	symmetric := !o.Apart && m.tokens == nil && len(p.Always) == 0 && !recipe.Mentions(".name")
	for i, name := range p.Processes {
		if symmetric && i > 0 && reflect.DeepEqual(p.Job(name), p.Job(p.Processes[i-1])) {
			m.automata = append(m.automata, m.automata[i-1])
			continue
		}
		m.automata = append(m.automata, client.New(client.Config{Name: name, Program: setup.Program, Delayed: m.delayed,
			Visible: visibleToClient(recipe),
			Service: serviceOf(p), Connect: serviceModels[recipe.On].place,
			Unmodelled: func(operation string, at trace.Spot) {
				m.cannotModel(msg.T("unmodelled.operation", "at", position(recipe, at), "operation", operation))
			}}))
	}
	return m, err
}

func (m *model) close() {
	for _, a := range m.automata {
		a.Close()
	}
}

func (m *model) bytes() int {
	n := m.server.Bytes + 64*len(m.timing)
	for _, a := range slices.Compact(slices.Clone(m.automata)) {
		n += a.Bytes
	}
	return n
}

// cannotModel records a reason why the search proves nothing.
func (m *model) cannotModel(reason string) {
	if !slices.Contains(m.unmodelled, reason) {
		m.unmodelled = append(m.unmodelled, reason)
	}
}

func (m *model) newWorld() *world {
	return &world{judge: newJudge(m.rules, len(m.automata)), clients: make([]clientState, len(m.automata))}
}

// initial returns the state in which every client has run until it first blocks.
func (m *model) initial(b Budget) *world {
	w := m.newWorld()
	w.server = m.server.States[0]
	for f, n := range b {
		w.left[f] = uint8(n)
	}
	for i, a := range m.automata {
		w.clients[i].State = a.States[0]
	}
	for i := range w.clients {
		m.input(w, i, client.Input{Kind: client.Start})
	}
	m.settle(w)
	return w
}

// set makes w a copy of another state.
func (w *world) set(from *world) *world {
	copy(w.clients, from.clients)
	copy(w.history, from.history)
	copy(w.holds, from.holds)
	w.sharedHistory, w.server, w.left, w.found = from.sharedHistory, from.server, from.left, violation{}
	return w
}

// session returns the number by which the server knows a client.
func (w *world) session(i int) int32 { return int32(int(w.clients[i].restarts)*len(w.clients) + i) }

// owns reports whether the server has anything that ends with the client's session or connection.
func (w *world) owns(i int) bool {
	return slices.ContainsFunc(w.server.Records, func(r store.Record) bool {
		return (r.Kind == store.Ephemeral || r.Kind == store.Transaction) && r.Session == int(w.session(i))
	})
}

// input applies one transition of a client.
func (m *model) input(w *world, i int, in client.Input) {
	c := &w.clients[i]
	if m.tokens != nil {
		in.Tokens = m.tokens.inUse(w, i, in.Message)
	}
	if m.wallClock {
		in.Now = w.server.Now()
	}
	if in.Kind == client.Start {
		in.Session = m.server.SessionID(w.session(i)) // distinct IDs also keep clients from being twins
	}
	t := m.automata[i].Step(c.State, in)
	if t.ClockRead != nil {
		m.noteWallClock(i, c.State, in, t)
	}
	c.State = t.To
	for k := range t.Events {
		if w.event(i, &t.Events[k]); t.Events[k].Kind == client.Released {
			for other := range w.clients {
				w.clients[other].counted &^= 1 << i
			}
			if c.worked = false; !c.Background { // a background task may go on renewing
				w.history[i].wrote = ""
			}
		}
	}
	if w.holds[i] = c.Holds; c.Halted != nil {
		if reason := unsupportedReason(c.Halted); reason != "" {
			m.unsupported = reason
		}
		w.report(violation{what: Halted, client: i})
	}
	if w.observe != nil {
		w.observe(i, t)
	}
}

// execute runs a client's request on the server, without delivering anything.
func (m *model) execute(w *world, i int, call client.Call, kind store.OpKind) *store.Effect {
	if closes(call) {
		kind, w.history[i].expired = store.EndSession, true
	}
	if call.Canceled && w.cancels(i) {
		kind = store.Cancel
	}
	op := store.Op{Kind: kind, Session: w.session(i), Request: call.Request}
	if kind == store.ServeLate {
		op.Arg = m.leastTTL(w).Milliseconds()
	}
	e, resumed := m.server.Apply(w.server, op), w.server.Running(op.Session)
	w.server = e.To
	znode := ""
	if w.history[i].deleted != "" {
		znode = zktrace.Request(call.ZK).Path
	}
	if resumed {
		w.changed(i, e.Changes)
	} else {
		w.served(i, znode, e.Changes)
	}
	for _, name := range e.Extends {
		m.renewed(w, i, name)
	}
	if e.Unmodelled != "" {
		m.cannotModel(msg.T("unmodelled.operation", "at", position(m.recipe, call.At), "operation", e.Unmodelled))
	}
	m.noteWait(w, i, call.At)
	if e.ReadsClock && m.clockRead == nil {
		m.clockRead = new(call.At)
	}
	if m.clockRead != nil && w.competingTimestamps() {
		m.cannotModel(msg.T("unmodelled.timestamps", "at", position(m.recipe, *m.clockRead)))
	}
	return e
}

// preview returns what a client's first request would do.
func (m *model) preview(w *world, i int) *store.Effect {
	return m.server.Apply(w.server, store.Op{Session: w.session(i), Request: w.clients[i].Calls[0].Request})
}

func closes(call client.Call) bool {
	_, ok := call.ZK.(*zk.CloseRequest)
	return ok
}

// serve executes a client's first request and delivers the results.
func (m *model) serve(w *world, i int, kind store.OpKind) {
	e := m.execute(w, i, w.clients[i].Calls[0], kind)
	m.notify(w, e.Notifications)
	if e.Reply != nil {
		m.input(w, i, client.Input{Kind: client.Reply, Message: e.Reply})
	}
}

// happen applies a server transition that no client asked for.
func (m *model) happen(w *world, op store.Op, byOperator bool) {
	e := m.server.Apply(w.server, op)
	advanced := w.server.Now() != e.To.Now()
	w.server = e.To
	w.vanished(e.Changes, byOperator)
	if m.wallClock && advanced {
		m.postponeStarts(w)
	}
	m.notify(w, e.Notifications)
}

func (m *model) notify(w *world, all []store.Notification) {
	for _, n := range all {
		for i := range w.clients {
			if (n.To == store.Everyone || n.To == int(w.session(i))) && w.clients[i].Observes(n.Message) {
				m.input(w, i, client.Input{Kind: client.Notify, Message: n.Message})
			}
		}
	}
}

// settle completes a move. It closes sessions that own nothing, since no other client can observe that, and erases
// history that no longer matters.
func (m *model) settle(w *world) {
	for i := range w.clients {
		c := &w.clients[i]
		if !m.delayed && len(c.Calls) > 0 && closes(c.Calls[0]) && !w.owns(i) {
			m.serve(w, i, store.Serve)
		}
		if c.Finished {
			w.stopped(i)
			*c = clientState{State: c.State, lateWrite: c.lateWrite, lateToken: c.lateToken}
		}
		if c.leased == "" || len(c.Holds) == 0 {
			c.leaseAge = 0
		}
		if leased, spent := c.leased, c.spent; leased != "" {
			c.leased, c.spent = "", ""
			for _, r := range w.server.Records {
				if r.TTL > 0 && leased.has(r.Name) && w.history[i].wrote.has(r.Name) {
					c.leased = c.leased.with(r.Name)
					c.spent = c.spent.with(r.Name, spent.get(r.Name))
				}
			}
		}
		if c.leased == "" || !w.history[i].acquiring {
			c.counted = 0
		}
	}
	w.checkInvariants(m.plan, func(i int) trace.Proc { return w.clients[i].Proc })
}
