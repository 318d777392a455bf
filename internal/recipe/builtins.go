package recipe

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/database"
	"lockstep/internal/record/recipelog"
	"lockstep/internal/redis"
	"lockstep/zk"
)

// The predeclared names of recipes. Both tables are indexed by Service, because a name such as get has a different
// meaning on each service.
var (
	serviceBuiltins [4]map[string]starlark.Value // Lockstep's built-in functions and constants
	predeclared     [4]starlark.StringDict       // serviceBuiltins, plus the guards and the instrumentation
)

// builtinFunc is the implementation of a built-in.
type builtinFunc = func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error)

const waitSignature = "wait(source …, timeout = …)"

func init() {
	common := map[string]starlark.Value{"LOST": lostReply{}}
	defineBuiltins(common, map[string]builtinFunc{
		waitSignature:                    wait,
		"pause(ms)":                      pause,
		"deadline(ms)":                   makeDeadline,
		"clock()":                        clock,
		"wall_clock()":                   wallClock,
		"unique()":                       unique,
		"background(function, …)":        background,
		"attempt(function, …)":           attempt,
		"surely(function, …, until = …)": retryRelease,
		"retry(function, …, until = …)":  retry,
		"catch(errors, function, …)":     catch,
		"fail(why)":                      fail,
	})
	for service, define := range [...]func(map[string]starlark.Value){ZooKeeper: defineZooKeeperBuiltins, Redis: defineRedisBuiltins, RedisMasters: defineMastersBuiltins,
		Database: defineDatabaseBuiltins} {
		serviceBuiltins[service] = maps.Clone(common)
		define(serviceBuiltins[service])
		predeclared[service] = maps.Clone(guards)
		maps.Copy(predeclared[service], instrumentation)
		maps.Copy(predeclared[service], reportingHooks)
		maps.Copy(predeclared[service], serviceBuiltins[service])
	}
}

// defineBuiltins adds built-ins to a table, given their signatures and implementations.
func defineBuiltins(table map[string]starlark.Value, funcs map[string]builtinFunc) {
	for signature, impl := range funcs {
		b := parseSignature(signature)
		b.impl = impl
		table[b.name] = b
	}
}

// beforeBlocking must be called before every request.
func (l *Lock) beforeBlocking(t *starlark.Thread) error {
	return l.prepareToBlock(t, recipelog.Request, 0)
}

// prepareToBlock must be called before every request or wait. It enforces the limits on total steps and retained
// memory, resets the thread's step count, and reports the current line if the Env needs it. Measuring memory is costly,
// so it is done only once every maxSteps steps.
func (l *Lock) prepareToBlock(t *starlark.Thread, kind recipelog.Kind, timeout time.Duration) error {
	l.stepsSinceSizeCheck += t.Steps
	if l.stepsSinceSizeCheck > maxSteps {
		l.stepsSinceSizeCheck = 0
		if l.retainedSize(t) > maxSteps {
			return errRetainedLimit
		}
	}
	l.callSteps += max(t.Steps, freeSteps) - freeSteps
	if l.callSteps > maxCallSteps {
		return errCallStepLimit
	}
	t.Steps = 0
	if t == l.mainThread {
		l.isOpening = false
	}
	if h := taskOf(t).hidden; h != nil {
		h.blockCount++
	}
	if l.reportsLineOf(t) {
		l.reportLine(t)
	}
	if l.record != nil {
		l.recordAt(t, kind, timeout)
	}
	return nil
}

// reportsLineOf reports whether the Env needs the line of a thread that blocks. A run shows one line for each client, and prefers
// that of the entry point. The model checker keeps one for each task.
func (l *Lock) reportsLineOf(t *starlark.Thread) bool {
	if taskOf(t).hidden != nil {
		return true
	}
	isShown := t == l.mainThread || !l.inEntryPoint
	return isShown && (l.tracer == nil || l.tracer.NeedsLine())
}

// reportLine passes the line that a thread is executing to [Env.Stand].
func (l *Lock) reportLine(t *starlark.Thread) {
	at := currentPosition(t)
	l.env.Stand(at.Filename(), int(at.Line))
}

// currentPosition returns the position in the recipe that a thread is executing.
func currentPosition(t *starlark.Thread) syntax.Position {
	for i := range t.CallStackDepth() {
		if f := t.DebugFrame(i); is[*starlark.Function](f.Callable()) {
			return f.Position()
		}
	}
	origin, _ := t.Local(originKey).(syntax.Position)
	return origin
}

// originKey is the thread-local key for the source position of the "background" call that started a task.
const originKey = "origin"

// requestResult converts the outcome of a request into the result of a built-in.
func requestResult(v starlark.Value, err error) (starlark.Value, error) {
	if err != nil {
		return nil, operationError{err}
	}
	return v, nil
}

func millis(v starlark.Value) time.Duration {
	f, _ := starlark.AsFloat(v)
	return time.Duration(f * float64(time.Millisecond))
}

// wait implements the "wait" built-in. It blocks until one of the sources fires and returns that source, or None after
// the timeout. It fails if the session ends or the client gives up first.
func wait(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if len(a.rest()) == 0 && isOmitted(a.get(1)) {
		return nil, newDiagnostic("wait needs a source or a timeout", waitSignature)
	}
	return l.wait(t, a.rest(), a.get(1))
}

func (l *Lock) wait(t *starlark.Thread, values starlark.Tuple, timeout starlark.Value) (starlark.Value, error) {
	l.recycleChildren()
	start, end, limit := recipelog.Wait, recipelog.WaitTimeout, time.Duration(0)
	if !isOmitted(timeout) {
		start, limit = recipelog.TimedWait, millis(timeout)
	}
	if len(values) == 0 {
		start, end = recipelog.Pause, recipelog.PauseEnd
	}
	isOpeningPause := l.isOpening && t == l.mainThread && len(values) == 0
	if isOpeningPause {
		retainOperands(t, starlark.True)
	}
	if err := l.prepareToBlock(t, start, limit); err != nil {
		return nil, err
	}
	sources := l.waitBuf[:0]
	for _, v := range values {
		sources = append(sources, sourceOf(v))
	}
	var timer zk.Source
	if !isOmitted(timeout) {
		timer = l.env.Pause(limit)
	}
	sources = append(sources, timer, l.sessionLost)
	if t == l.mainThread {
		sources = append(sources, l.giveUp...)
		if l.probe != nil {
			l.probe.Waiting()
		}
	}
	l.waitBuf = nil // another task must not reuse the buffer during the wait
	fired := l.env.Wait(sources...)
	l.waitBuf = sources
	if timer != nil && fired != timer {
		l.env.Stop(timer)
	}
	for i, v := range values {
		if fired == sources[i] {
			// The end of a session also fires its watches, although their znodes have not changed.
			if w, ok := fired.(zk.Watch); ok {
				event := w.Event().Type
				if event == zk.EventSession {
					return nil, operationError{ErrSessionLost}
				}
				if s, ok := v.(*watchValue); ok {
					s.event = event
				}
			}
			return v, nil
		}
	}
	switch {
	case timer != nil && fired == timer:
		if isOpeningPause {
			l.isOpening = !l.recipe.startsTasks // a further pause may be waiting for a task
		} else if t == l.mainThread {
			l.noteTimePassed(end)
		} else if l.servesRunningCall(t) { // the task may be a watchdog that makes the call give up
			l.noteTimePassed(recipelog.PauseEnd)
		}
		l.recordAt(t, end, limit)
		return starlark.None, nil
	case l.sessionLost != nil && fired == l.sessionLost:
		return nil, operationError{ErrSessionLost}
	}
	l.recordAt(t, recipelog.AcquireTimeout, 0)
	return nil, operationError{ErrGaveUp}
}

func pause(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	return l.wait(t, nil, a.get(0))
}

func makeDeadline(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	return &deadline{lock: l, since: l.env.Mark(), duration: millis(a.get(0))}, nil
}

// clock returns the client's time in milliseconds since its first call. Only differences between results are
// meaningful.
func clock(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	if l.threads != nil { // an instrumented recipe reports where it reads the clock
		l.reportLine(t)
	}
	l.noteTimePassed(recipelog.DeadlinePassed)
	now := l.env.Now()
	if l.clockOrigin.IsZero() {
		l.clockOrigin = now
	}
	return starlark.Float(float64(now.Sub(l.clockOrigin)) / 1e6), nil
}

func unique(l *Lock, _ *starlark.Thread, _ arguments) (starlark.Value, error) {
	return starlark.String(l.env.Unique()), nil
}

// background implements the "background" built-in, which runs a function in a new task of the client. An operationError
// in the function ends only that task.
func background(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	origin := currentPosition(t)
	l.isOpening = false
	if l.tracer != nil {
		l.tracer.SetTaskOrigin(origin.Filename(), int(origin.Line))
	}
	if taskOf(t).hidden != nil { // the model checker names the line that starts a task
		l.reportLine(t)
	}
	call := l.calls
	l.env.Go("background", func() {
		thread := newThread(l)
		taskOf(thread).call = call
		thread.SetLocal(originKey, origin)
		_, err := starlark.Call(thread, a.get(0), a.rest(), a.forwarded)
		if e, ok := errors.AsType[*starlark.EvalError](err); ok { // a built-in has no position of its own
			e.CallStack = slices.Insert(e.CallStack, 0, starlark.CallFrame{Name: "background", Pos: origin})
		}
		l.recordReturn("background", err)
		if l.handleError(err) != nil && l.probe != nil {
			l.probe.TaskFailed(l.describeReturn("background", nil, err))
		}
	})
	return starlark.None, nil
}

// servesRunningCall reports whether a background task was started during the entry point that is still running.
func (l *Lock) servesRunningCall(t *starlark.Thread) bool {
	return l.inEntryPoint && taskOf(t).call == l.calls
}

// isUnanswered reports whether err leaves the state of the lock unknown: either no reply arrived, so the request may or
// may not have been executed, or the Redis server was not ready to act as the master.
func isUnanswered(err error) bool {
	for _, e := range []error{zk.ErrConnectionLoss, redis.ErrConnectionLost, redis.ErrTimeout, redis.ErrNoMaster, redis.ErrReadOnly, redis.ErrLoading,
		database.ErrConnectionLost, database.ErrTimeout} {
		if errors.Is(err, e) {
			return true
		}
	}
	return false
}

func attempt(_ *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	v, err := starlark.Call(t, a.get(0), a.rest(), a.forwarded)
	if isUnanswered(err) {
		return lostReply{}, nil
	}
	return v, err
}

func fail(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	switch {
	case is[*caughtError](a.get(0)):
		return nil, operationError{a.get(0).(*caughtError).err}
	case !is[lostReply](a.get(0)):
		return nil, operationError{failError(exactText(a.get(0)))}
	}
	return nil, operationError{connectionErrors[l.recipe.On]}
}

// connectionErrors holds the error that fail(LOST) raises on each service.
var connectionErrors = [...]error{ZooKeeper: zk.ErrConnectionLoss, Redis: redis.ErrConnectionLost, RedisMasters: redis.ErrConnectionLost,
	Database: database.ErrConnectionLost}

// textOf formats v as a string to send to a server. A finite float is truncated to an integer.
func textOf(v starlark.Value) string {
	switch v := v.(type) {
	case starlark.String:
		return string(v)
	case starlark.Float: // floats are usually times, which servers take in whole milliseconds
		if fitsInt64(float64(v)) {
			return strconv.FormatInt(int64(v), 10)
		}
		return exactText(v)
	}
	return v.String()
}

// fitsInt64 reports whether int64(f) is defined. For any other f, the result depends on the processor.
func fitsInt64(f float64) bool { return f >= -1<<63 && f < 1<<63 }

// WallClock is implemented by an [Env] that treats wall_clock() differently from clock(), as the model checker does.
type WallClock interface {
	WallClock() time.Time
}

// wallClock implements the wall_clock built-in, which returns the client's time in Unix milliseconds.
func wallClock(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	if l.threads != nil { // an instrumented recipe reports where it reads the clock
		l.reportLine(t)
	}
	now := l.env.Now
	if c, ok := l.env.(WallClock); ok {
		now = c.WallClock
	}
	return starlark.MakeInt64(now().UnixMilli()), nil
}
