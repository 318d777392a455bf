package lock

import (
	"errors"
	"time"

	"go.starlark.net/starlark"

	"lockstep/zk"
)

// Lock is one process's part in a lock: its script does what it is asked for. It belongs to one process.
type Lock struct {
	// The fields that every request uses come first, so that they share cache lines.
	main            *starlark.Thread
	tracer          lineTracer // nil if the Env always needs the line
	recipe          *Recipe
	listed          *listing // the newest list of children
	made            uint64   // see asks
	steps           uint64   // counted towards maxCallSteps
	busy            bool     // the process is in one of the calls below, not only in a task beside it
	mayHaveReleased bool     // the latest reply was to a delete, eval or SQL write: see surely
	paths           paths
	at              Place

	env     Env
	probe   Probe       // nil unless the Env implements it
	lost    zk.Source   // the end of its session; nil where there are none
	giveUp  []zk.Source // while it acquires
	sources []zk.Source

	my      my
	news    []*subscription
	masters []starlark.Value
	held    int       // how often it has been acquired
	because string    // why it holds
	zero    time.Time // of its clock
	broken  error     // what start came to

	resources     []string       // see Resources
	timePassed    bool           // the running entry point has seen a timer fire or a deadline pass
	stopped       bool           // the recipe has closed its session
	comparedStats bool           // see znode.CompareSameType
	threads       []*hiddenState // only for an instrumented recipe
	watchers      []*pipeline    // by Redis server: the pipeline whose watches the connection has
}

var (
	ErrGaveUp      = errors.New("gave up waiting")
	ErrSessionLost = errors.New("session lost while waiting")
	// ErrPlaceLost: somebody else deleted the contender's own znode, and with it its place.
	ErrPlaceLost = errors.New("its znode was deleted")
	// ErrNotHeld: there was nothing to release.
	ErrNotHeld = errors.New("lock is not held")
)

// New makes a process's part in the lock.
func (r *Recipe) New(env Env, at Place) *Lock {
	l := &Lock{env: env, at: at, recipe: r}
	l.my = my{name: env.Name(), lock: at.Name, lease: at.Lease}
	l.main = newThread(l)
	l.probe, _ = env.(Probe)
	l.tracer, _ = env.(lineTracer)
	if at.ZK != nil {
		l.lost = at.ZK.Lost()
	}
	if c, ok := at.ZK.(zk.StateWatcher); ok && r.usesSession {
		c.AwaitSession()
	}
	_, l.broken = l.call("start")
	return l
}

// Acquire returns nil once the lock is held. It gives up when one of the sources fires, and returns ErrGaveUp; a source
// that has fired already does not keep it from taking a lock that is free. ErrSessionLost: the session ended while it
// waited. Other errors are the servers', or what the script says.
func (l *Lock) Acquire(giveUp ...zk.Source) error {
	if l.broken != nil {
		return l.broken
	}
	if l.stopped {
		l.env.Halt(l.recipe.needsSecondSession())
	}
	l.giveUp = giveUp
	why, err := l.call("acquire")
	l.giveUp = nil
	for _, n := range l.news {
		n.close()
	}
	l.news = nil
	if err != nil {
		l.call("give_up")
		return err
	}
	l.held++
	switch why := why.(type) {
	case starlark.String:
		l.because = string(why)
	case starlark.NoneType:
		l.because = "acquire returned"
	default:
		l.halt("acquire", wrong("acquire returned "+why.String(), `a string or None (to give up, call fail("reason"))`))
	}
	return nil
}

// Because is why it holds: what its script returned.
func (l *Lock) Because() string { return l.because }

// Release gives one hold back.
func (l *Lock) Release() error {
	if l.held == 0 {
		return ErrNotHeld
	}
	l.held--
	_, err := l.call("release")
	return err
}

// Token is the fencing token of the present hold, larger than all before it; 0 if the lock gives none. Those whom the
// holder asks for something can compare it.
func (l *Lock) Token() int64 {
	token, _ := l.my.get("fence").(starlark.Int)
	n, _ := token.Int64()
	return n
}

// Holds asks whether the lock is still held, as far as that can be asked.
func (l *Lock) Holds() (bool, error) {
	v, err := l.call("holds")
	return err == nil && (v == nil || bool(v.Truth())), err
}

// Wants says what the next acquire or release is for, such as "read": the script decides what that means. It gives how many
// places of the lock such a hold takes: one of those of a semaphore, or one of the many that readers share. 0: all of them.
func (l *Lock) Wants(mode string) int {
	l.my.mode = mode
	v, err := l.call("share")
	if err != nil {
		l.broken = err
	}
	if v == nil {
		return 0
	}
	permits, resources, ok := parseShare(v)
	if !ok {
		l.halt("share", wrong("share returned "+v.String(), "a number of permits, 0 for all, or a list of resource names"))
	}
	l.resources = resources
	return permits
}

// Run runs one more function of the script.
func (l *Lock) Run(name string) error {
	_, err := l.call(name)
	return err
}

// call runs a function of the script, if it has it; it gives nil if not. An error is what has happened in the world; if the
// script is wrong, the world halts.
func (l *Lock) call(name string) (starlark.Value, error) {
	f := l.recipe.globals[name]
	if f == nil {
		return nil, nil
	}
	if l.probe != nil {
		l.probe.Enter(l, name)
	}
	l.busy, l.steps = true, 0
	v, err := starlark.Call(l.main, f, starlark.Tuple{&l.my}, nil)
	return v, l.leave(name, v, err)
}

// leave cleans up after a function of the script has returned, and returns its outcome.
func (l *Lock) leave(name string, v starlark.Value, err error) error {
	l.busy = false
	l.forget()
	if l.probe != nil {
		l.probe.Leave(l, l.describeReturn(name, v, err))
	}
	l.timePassed = false
	return l.outcome(err)
}

// outcome tells what has happened in the world from what is wrong with the script.
func (l *Lock) outcome(err error) error {
	var h happened
	if err == nil || errors.As(err, &h) && asUnsupported(err) == nil {
		return h.error
	}
	l.env.Halt(l.recipe.haltReason(err))
	return err
}

// halt is for what a function has returned.
func (l *Lock) halt(function string, found error) {
	l.env.Halt(l.recipe.fault(l.recipe.globals[function].(*starlark.Function).Position(), found))
}

// happened is what came of a request or of waiting. It is not the script's fault.
type happened struct{ error }

func (h happened) Unwrap() error { return h.error }
