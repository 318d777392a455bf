package recipe

import (
	"errors"
	"time"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/record/recipelog"
	"lockstep/lock"
	"lockstep/zk"
)

// Lock is one client's handle on a distributed lock. The locking algorithm is in the [Recipe]: Acquire calls the
// recipe's "acquire" function and blocks until it returns, Release calls "release", and so on. These functions are the
// recipe's entry points.
//
// A failed request or wait is returned as an error. A bug in the recipe halts the whole run instead; see [Env.Halt].
//
// A Lock belongs to the client that created it with [Recipe.New], and is not safe for concurrent use.
type Lock struct {
	// The fields that every request uses come first, so that they share cache lines.
	mainThread          *starlark.Thread      // runs the entry points; background tasks have their own threads
	tracer              lineTracer            // nil unless the Env implements lineTracer
	record              func(recipelog.Aside) // nil unless the run keeps asides
	recipe              *Recipe
	children            *childList // latest list of children, until it is recycled
	stepsSinceSizeCheck uint64     // interpreter steps since the client's memory was last measured
	addedZnodes         int        // znodes that the current entry point has created, less those that it has deleted
	callSteps           uint64     // steps of the current entry point that count towards maxCallSteps
	inEntryPoint        bool       // an entry point is running or blocked
	// mayHaveReleased is set if the last built-in that ran could have released the lock: "delete", "eval", or "sql"
	// with a statement that is not a query. See retryRelease.
	mayHaveReleased bool
	paths           pathCache
	place           locktarget.Target

	// The environment, and the events that can end a wait.
	env         lock.Env
	probe       Probe       // nil unless the Env implements Probe
	sessionLost zk.Source   // fires when the ZooKeeper session ends; nil on other services
	giveUp      []zk.Source // arguments of the running Acquire call
	waitBuf     []zk.Source // reusable buffer for the arguments of Env.Wait

	// The client's view of the lock.
	vars      clientVars // passed to each entry point as "my"
	holdCount int        // successful Acquire calls that have not been released
	reason    string     // result of the latest successful "acquire"; see Reason
	resources []string   // resource names from the latest call of "share"; see Resources
	setupErr  error      // error from "start" or "share", which makes Acquire fail

	// State kept by the built-ins.
	subscriptions     []*subscription  // Redis subscriptions to close when Acquire returns
	masters           []starlark.Value // cached result of masters()
	watchingPipelines []*pipeline      // for each Redis server, the pipeline that owns the connection's watches
	clockOrigin       time.Time        // time of the first clock() call
	sessionClosed     bool             // the recipe has called stop()
	lastCreated       string           // path of the latest znode from create(); it only words an error, so snapshots omit it

	reporter *reporter // nil unless the run keeps the values of lines

	// State recorded for the model checker.
	calls         int            // number of entry points that have started
	isOpening     bool           // the running entry point has done nothing but pause; see noteTimePassed
	timePassed    bool           // the running entry point has seen a timeout or deadline pass, or read clock()
	comparedStats bool           // the recipe has compared two znode stats; see statValue.CompareSameType
	threads       []*hiddenState // one for each task; nil unless the recipe is instrumented
}

// Errors returned by the methods of [Lock].
var (
	// ErrGaveUp means that a source passed to Acquire fired before the lock was acquired.
	ErrGaveUp = errors.New("gave up waiting")
	// ErrSessionLost means that the client's ZooKeeper session ended during a wait.
	ErrSessionLost = errors.New("session lost while waiting")
	// ErrPlaceLost means that the client's znode was deleted, so the client has lost its place in the queue.
	ErrPlaceLost = errors.New("its znode was deleted")
	// ErrNotHeld means that Release was called without a matching Acquire.
	ErrNotHeld = errors.New("lock is not held")
)

// New returns a client's handle on the lock at place. It runs the recipe's "start" function, if there is one, so it may
// block. If that function fails, [Lock.Acquire] returns its error.
func (r *Recipe) New(env lock.Env, place locktarget.Target) *Lock {
	l := &Lock{env: env, place: place, recipe: r}
	l.vars = clientVars{name: env.Name(), lock: place.Name, lease: place.Lease}
	l.mainThread = newThread(l)
	l.probe, _ = env.(Probe)
	l.tracer, _ = env.(lineTracer)
	if r, ok := env.(asideRecorder); ok {
		l.record = r.AsideRecorder()
	}
	if l.record != nil && r.reportingLines != nil {
		l.reporter = &reporter{lock: l, record: l.record}
		l.record = l.reporter.recordAfterValues
	}
	if place.ZK != nil {
		l.sessionLost = place.ZK.Lost()
	}
	if c, ok := place.ZK.(zk.StateWatcher); ok && r.usesSession {
		c.AwaitSession()
	}
	_, l.setupErr = l.call("start")
	return l
}

// Acquire blocks until the client holds the lock.
//
// If one of the giveUp sources fires while the recipe is waiting, Acquire returns [ErrGaveUp]. The sources interrupt
// only waits, so a recipe that does not need to wait acquires the lock even if one of them has already fired. If the
// session ends during a wait, Acquire returns [ErrSessionLost]. Other errors come from the servers or from the recipe
// itself.
//
// When the recipe's "acquire" function fails, Acquire runs its "give_up" function, if there is one, to clean up.
func (l *Lock) Acquire(giveUp ...zk.Source) error {
	if l.setupErr != nil {
		return l.setupErr
	}
	if l.sessionClosed {
		l.env.Halt(l.recipe.secondSessionError())
	}
	l.giveUp = giveUp
	result, err := l.call("acquire")
	l.giveUp = nil
	for _, sub := range l.subscriptions {
		sub.close()
	}
	l.subscriptions = nil
	if err != nil {
		l.call("give_up")
		return err
	}
	l.holdCount++
	if l.recipe.setsFence {
		l.token() // for its warning, even if the job sends no token
	}
	switch result := result.(type) {
	case starlark.String:
		l.reason = string(result)
	case starlark.NoneType, starlark.Bool:
		l.reason = "acquire returned"
	default:
		l.env.Halt(l.recipe.acquireResultError(result))
	}
	return nil
}

// Reason returns the recipe's explanation of why the client holds the lock: the string that its "acquire" function last
// returned, or the text "acquire returned" if the result was None or True.
func (l *Lock) Reason() string { return l.reason }

// Release undoes one successful call of [Lock.Acquire]. It returns [ErrNotHeld] if there is none to undo.
func (l *Lock) Release() error {
	if l.holdCount == 0 {
		return ErrNotHeld
	}
	l.holdCount--
	_, err := l.call("release")
	return err
}

// Token returns the fencing token that the recipe has stored in my.fence, or 0 if there is none. A correct recipe gives
// each holder a larger token than all earlier holders, so that a protected resource can reject a stale holder's writes.
func (l *Lock) Token() int64 {
	n, _ := l.token()
	return n
}

// HasToken reports whether the recipe has stored a fencing token in my.fence. The token may be 0. A value that is
// not an int64 is no token, and adds to [Recipe.Warnings].
func (l *Lock) HasToken() bool {
	_, ok := l.token()
	return ok
}

// Holds calls the recipe's "holds" function, and reports whether the client still holds the lock. If the recipe has no
// such function, Holds returns true.
func (l *Lock) Holds() (bool, error) {
	v, err := l.call("holds")
	return err == nil && (v == nil || bool(v.Truth())), err
}

// SetMode sets my.mode, such as "read", for later calls of Acquire and Release. The recipe defines what a mode means.
//
// SetMode returns the number of permits that a holder takes in this mode, according to the recipe's "share" function.
// For example, a reader or a semaphore holder takes one. Zero, the default, means all permits: an exclusive lock.
func (l *Lock) SetMode(mode string) int {
	l.vars.mode = mode
	v, err := l.call("share")
	if err != nil {
		l.setupErr = err
	}
	if v == nil {
		return 0
	}
	permits, resources, ok := parseShare(v)
	if !ok {
		l.env.Halt(l.recipe.shareResultError(v))
	}
	l.recipe.checkShare(permits)
	l.resources = resources
	return permits
}

// Run calls the named function of the recipe, or does nothing if it is not defined. See [Recipe.RunnableFuncs].
func (l *Lock) Run(name string) error {
	_, err := l.call(name)
	return err
}

// call runs the named function of the recipe with the client's variables as its argument. It returns nil, nil if the
// recipe does not define the function. It passes any error through handleError.
func (l *Lock) call(name string) (starlark.Value, error) {
	f := l.recipe.globals[name]
	if f == nil {
		return nil, nil
	}
	if l.probe != nil {
		l.probe.Enter(l, name)
	}
	l.recordCall(name, f)
	l.inEntryPoint, l.callSteps = true, 0
	l.addedZnodes = 0
	l.isOpening = true
	l.calls++
	v, err := starlark.Call(l.mainThread, f, starlark.Tuple{&l.vars}, nil)
	if name == "acquire" && is[starlark.Bool](v) && v == starlark.False {
		v, err = nil, operationError{errReturnedFalse}
	}
	return v, l.finishCall(name, v, err)
}

// errReturnedFalse is the error of an "acquire" function that returns False, as a Python lock does when it gives up.
const errReturnedFalse = failError("acquire returned False")

// finishCall cleans up after an entry point has returned, notifies the probe, and returns the error for the caller.
func (l *Lock) finishCall(name string, v starlark.Value, err error) error {
	l.inEntryPoint = false
	l.recordReturn(name, err)
	l.recycleChildren()
	if l.probe != nil {
		l.probe.Leave(l, l.describeReturn(name, v, err))
	}
	l.timePassed = false
	return l.handleError(err)
}

// handleError classifies an error from the interpreter. It unwraps and returns an operationError, which the caller can
// handle. Any other error is a bug in the recipe or an unsupported feature, and halts the run.
func (l *Lock) handleError(err error) error {
	var opErr operationError
	if err == nil || errors.As(err, &opErr) && asUnsupported(err) == nil {
		return opErr.error
	}
	l.env.Halt(l.recipe.haltReason(err))
	return err
}

// operationError marks an error that a correct recipe can encounter, such as a failed request, an interrupted wait or a
// call of "fail".
type operationError struct{ error }

func (e operationError) Unwrap() error { return e.error }

// printer is an optional interface of an [lock.Env] that records the output of "print". The model checker's search discards
// that output.
type printer interface{ Print(text string) }

// lineTracer is an optional interface of an [lock.Env]. Finding the current line is costly, so a Lock skips the call of
// Stand before a request or wait if NeedsLine returns false.
type lineTracer interface {
	NeedsLine() bool
	SetTaskOrigin(file string, line int) // is called before Go
}

// ReturnedFalse reports whether a message in a trace is the error of an "acquire" function that has returned False.
func ReturnedFalse(message string) bool { return message == errReturnedFalse.Error() }
