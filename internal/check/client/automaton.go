// Package client turns a lock client into a finite automaton for the exhaustive search.
//
// A state consists of the client's call stacks, live variables, job position and connection. To compute a transition,
// the client is rerun from its start with the inputs that first led to the state. Transitions are memoized.
package client

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/service"
	"lockstep/internal/service/account"
	"lockstep/scenarios"
	"lockstep/trace"
)

// InputKind is a kind of [Input]. Its size leaves no padding in an Input, which can then be compared in one piece.
type InputKind uint32

const (
	Start        InputKind = iota
	Reply                  // the server replies to the first pending request with Message
	Notify                 // the server sends the notification Message
	Receive                // the first message in flight arrives; see Config.DelayedDelivery
	Fire                   // the timer with index Arg fires
	Proceed                // the client finishes holding or idling
	AccountReply           // the account replies; Arg is 1 if it rejected the request
	Disconnect             // the connection breaks
	Hangup                 // the server closes the connection, which the client notices only with a later Receive
	Reconnect              // a ZooKeeper client reconnects; Arg is 1 if its session has expired
	Crash
)

// InFlight is the Arg of a Reply that the client receives only with a later Receive.
const InFlight = 1

// Input is an external event that causes a transition of a client.
type Input struct {
	Kind    InputKind
	Arg     uint32
	Message *store.Message
	// Tokens is the bit set of this client's results of unique() that are still in use anywhere in the system. unique()
	// returns the lowest unused token, so a loop that creates a token for each attempt still returns to an earlier
	// state.
	Tokens uint64
	// Now is the result of wall_clock(), in Unix milliseconds. It is 0 for a recipe that does not call it.
	Now int64
	// Session is the ID of the ZooKeeper session that Start opens, or 0 if the recipe cannot observe it.
	Session int64
}

// Timer is a pending timer or deadline.
type Timer struct {
	After    time.Duration
	Deadline bool
	OfJob    bool // the timer belongs to the job, as the timeout of an acquire does
	OfTask   bool // the timer ends a wait of a background task
	OnServer bool // the timer is the server-side timeout of a blocking pop
}

// OfMain reports whether the timer ends a pause or a wait of the recipe's main task.
func (t Timer) OfMain() bool { return !t.Deadline && !t.OfJob && !t.OfTask }

// Call is a request that the server has not executed yet.
type Call struct {
	*store.Request
	At       trace.SourcePos
	Canceled bool // the client has requested cancellation of the SQL statement
}

// State is the state of a client that is blocked or finished.
type State struct {
	ID        uint32
	Key       string
	Proc      trace.Proc      // fully populated only with Config.DelayedDelivery
	At        trace.SourcePos // position of the main task
	Holds     []Hold
	Calls     []Call
	Access    *account.Access // request in flight to the account, or nil
	Timers    []Timer         // pending timers, oldest first
	Variables []recipe.Variable
	Depth     int // number of inputs on the path that first reached the state

	Tasks      int             // number of unfinished background tasks
	NewestTask trace.SourcePos // position of the call that started the last of them

	Busy           bool // the client is in a call that must return; see Tracker.Busy
	UsedTime       bool // the client is busy, and a pause, timeout or deadline of its call has passed
	MainHasRequest bool // the main task is waiting for a reply
	Listening      bool // the main task is waiting for a watch, a subscription or a blocking pop
	CanProceed     bool
	CanReceive     bool
	SendsTimestamp bool // one of Calls carries a fresh reading of the wall clock
	ReplyInFlight  bool // the server has sent a reply that the client has not received
	Offline        bool // the ZooKeeper client has to reconnect
	Renews         bool // the client would continue in a new session after an expiry
	Connected      bool
	Background     bool // the recipe has a background task running
	Finished       bool // the client has no further transitions
	HaltErr        error

	topics   []string // topics of the notifications that affect the client
	isOpaque bool     // Key omits a value, so it does not identify the state
	parent   *State
	input    Input
	next     store.Memo[Input, Transition]
}

// Observes reports whether a notification can affect the client.
func (s *State) Observes(m *store.Message) bool { return slices.Contains(s.topics, m.Topic) }

// Transition is the outcome of an input.
type Transition struct {
	To         *State
	Events     []Event
	KeptTimers uint64 // bit set of the earlier timers that are still pending; new timers follow them

	ClockRead *trace.SourcePos // position of the wall_clock() call, or nil if there was none

	noticed []timerID
}

// Config describes a client.
type Config struct {
	Name            string
	Program         func(scenarios.Process) // runs the client's job, which must use an instrumented recipe
	Service         *service.Descriptor
	Connect         func(Factory) locktarget.Target
	DelayedDelivery bool // messages from the server arrive in separate transitions
	IgnoresDelays   bool // the states omit a variable that affects the length of a pause
	NewSession      bool // after an expiry, a client continues in a new session
	Visible         Visibility
	// OnUnmodelled is called for an operation that the automaton does not represent faithfully.
	OnUnmodelled func(operation string, at trace.SourcePos)
}

// Automaton holds the client states found so far. States[0] is the state before the client starts.
type Automaton struct {
	Config
	States []*State
	Bytes  int // estimated memory use

	byKey    map[string]*State
	requests requestTable
	cache    []cachedProcess // recently used processes, kept to avoid replaying long input paths

	keyBuffer []byte // reused by each snapshot
}

type cachedProcess struct {
	*process
	state *State
}

// maxCachedProcesses limits the processes that wait for their next input. The search is breadth-first, so it returns to
// a new state only after a whole level of others: a small cache has lost the process by then, and a larger one than
// this gains nothing in the exercises.
const maxCachedProcesses = 256

// New returns the automaton of a client. The caller must close it.
func New(c Config) *Automaton {
	return &Automaton{Config: c, States: []*State{{}}, byKey: map[string]*State{}, requests: newRequestTable()}
}

// Close stops the automaton's coroutines.
func (a *Automaton) Close() {
	for _, p := range a.cache {
		p.stop()
	}
	a.cache = nil
}

// Reduction: memoized transitions.
//
// Invariant: a transition depends only on its state and its Input, which carries everything that a client reads from
// outside: messages, tokens, the clock and its session ID. The same holds for the server and a store.Op.
//
// Soundness: recipes and server cores are deterministic, so a second computation would give the same result. A process
// that has left the cache is rebuilt from its inputs, and the cache keeps none that could behave otherwise, so its size
// affects only speed.
//
// Tests: TestBuiltInRecipeVerdicts, TestIgnoredDelaysDoNotGrow.

// Step returns the transition from the given state on the given input. The result is memoized.
func (a *Automaton) Step(from *State, in Input) *Transition {
	if t := from.next.Get(in); t != nil {
		return t
	}
	t := &Transition{To: from}
	from.next.Add(in, t)
	a.Bytes += 160
	switch {
	case from.Finished || from.HaltErr != nil:
	case in.Kind == Crash:
		proc := from.Proc
		proc.Health = trace.Crashed
		proc.Waiting = false
		t.To = a.intern(a.finishedState(proc), from, in)
	default:
		p := a.restore(from)
		before := slices.Clone(p.timers)
		p.handleInput(in)
		reached := p.snapshot()
		t.To = a.intern(reached, from, in)
		t.Events = p.events
		t.ClockRead = p.clockRead
		t.noticed = p.noticed
		for i, timer := range before {
			if slices.Contains(p.timers, timer) {
				t.KeptTimers |= 1 << i
			}
		}
		keyOmitsValues := reached.isOpaque || a.IgnoresDelays
		if keyOmitsValues && reached != t.To { // it may behave unlike the process that restore would rebuild
			p.stop()
			break
		}
		a.cache = append(a.cache, cachedProcess{p, t.To})
		if len(a.cache) > maxCachedProcesses {
			a.cache[0].stop()
			a.cache = slices.Delete(a.cache, 0, 1)
		}
	}
	return t
}

// restore returns a process that is in state s. If the cache has none, it starts a new process and replays the inputs
// that led to s.
func (a *Automaton) restore(s *State) *process {
	if i := slices.IndexFunc(a.cache, func(p cachedProcess) bool { return p.state == s }); i >= 0 {
		p := a.cache[i].process
		a.cache = slices.Delete(a.cache, i, i+1)
		return p
	}
	p := newProcess(a)
	path := make([]*State, s.Depth)
	for ; s.parent != nil; s = s.parent {
		path[s.Depth-1] = s
	}
	for _, s := range path {
		p.handleInput(s.input)
		if slices.ContainsFunc(p.timers, func(t *source) bool { return t.kind == deadline }) {
			p.snapshot() // drop unreachable deadlines, because they affect timer indexes
		}
	}
	return p
}

func (a *Automaton) finishedState(proc trace.Proc) *State {
	if !a.DelayedDelivery {
		proc = trace.Proc{Phase: trace.Done}
	}
	return &State{Key: fmt.Sprint("finished ", scenarios.ClientStateOf(proc)), Proc: proc, Finished: true}
}

func (a *Automaton) intern(s, parent *State, in Input) *State {
	if known := a.byKey[s.Key]; known != nil {
		return known
	}
	s.ID = uint32(len(a.States))
	s.parent = parent
	s.input = in
	s.Depth = parent.Depth + 1
	a.States = append(a.States, s)
	a.byKey[s.Key] = s
	a.Bytes += 1024 + 2*len(s.Key)
	return s
}
