package lock

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/database"
	"lockstep/redis"
	"lockstep/zk"
)

// vocabulary is what a script can name, besides what it says itself: by service, as the services have words in common
// that mean different things. predeclared is the same with what every script can do without a server.
var (
	vocabulary  [4]map[string]starlark.Value
	predeclared [4]starlark.StringDict
)

type deed = func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error)

func init() {
	common := map[string]starlark.Value{"LOST": lost{}}
	define(common, map[string]deed{
		"wait(source …, timeout = …)":    wait,
		"pause(ms)":                      pause,
		"deadline(ms)":                   makeDeadline,
		"clock()":                        clock,
		"wall_clock()":                   wallClock,
		"unique()":                       unique,
		"background(function, …)":        background,
		"attempt(function, …)":           attempt,
		"surely(function, …, until = …)": surely,
		"retry(function, …, until = …)":  retry,
		"catch(errors, function, …)":     catch,
		"fail(why)":                      fail,
	})
	for on, own := range [...]func(map[string]starlark.Value){ZooKeeper: zookeeperWords, Redis: redisWords, RedisMasters: mastersWords,
		Database: databaseWords} {
		vocabulary[on] = maps.Clone(common)
		own(vocabulary[on])
		predeclared[on] = maps.Clone(guards)
		maps.Copy(predeclared[on], instrumentation)
		maps.Copy(predeclared[on], vocabulary[on])
	}
}

// define adds words as they are written.
func define(to map[string]starlark.Value, words map[string]deed) {
	for use, do := range words {
		w := called(use)
		w.do = do
		to[w.name] = w
	}
}

// asks is called before everything that blocks. The world is told where its process stands, and what the script has
// computed until now is not counted any more; what it keeps is looked at now and then.
func (l *Lock) asks(t *starlark.Thread) error {
	if l.made += t.Steps; l.made > mostSteps {
		if l.made = 0; l.weight(t) > mostSteps {
			return errKeeps
		}
	}
	if l.steps += max(t.Steps, freeSteps) - freeSteps; l.steps > maxCallSteps {
		return errNoReturn
	}
	t.Steps = 0
	if h := taskOf(t).hidden; h != nil {
		h.blocked++
	}
	if (t == l.main || !l.busy) && (l.tracer == nil || l.tracer.NeedsLine()) {
		l.reportLine(t)
	}
	return nil
}

// reportLine tells the Env which line a thread is executing.
func (l *Lock) reportLine(t *starlark.Thread) {
	at := here(t)
	l.env.Stand(at.Filename(), int(at.Line))
}

// here is where in the script a thread is.
func here(t *starlark.Thread) syntax.Position {
	for i := range t.CallStackDepth() {
		if f := t.DebugFrame(i); is[*starlark.Function](f.Callable()) {
			return f.Position()
		}
	}
	origin, _ := t.Local(originKey).(syntax.Position)
	return origin
}

// originKey names the thread-local position of the background call that started a task.
const originKey = "origin"

// given makes what a server answers into what a word gives.
func given(v starlark.Value, err error) (starlark.Value, error) {
	if err != nil {
		return nil, happened{err}
	}
	return v, nil
}

func millis(v starlark.Value) time.Duration {
	f, _ := starlark.AsFloat(v)
	return time.Duration(f * float64(time.Millisecond))
}

// wait blocks until one of the sources has fired, and gives it; None when the time is over.
func wait(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if len(a.rest()) == 0 && isOmitted(a.of(1)) {
		return nil, wrong("wait needs a source or a timeout", "wait(source …, timeout = …)")
	}
	return l.wait(t, a.rest(), a.of(1))
}

func (l *Lock) wait(t *starlark.Thread, on starlark.Tuple, timeout starlark.Value) (starlark.Value, error) {
	l.forget()
	if err := l.asks(t); err != nil {
		return nil, err
	}
	sources := l.sources[:0]
	for _, v := range on {
		sources = append(sources, sourceOf(v))
	}
	var over zk.Source
	if !isOmitted(timeout) {
		over = l.env.Pause(millis(timeout))
	}
	sources = append(sources, over, l.lost)
	if t == l.main {
		sources = append(sources, l.giveUp...)
		if l.probe != nil {
			l.probe.Waiting()
		}
	}
	l.sources = nil // while another task may wait, too
	got := l.env.Wait(sources...)
	l.sources = sources
	if over != nil && got != over {
		l.env.Stop(over)
	}
	for i, v := range on {
		if got == sources[i] {
			// The end of a session fires its watches too: they saw nothing.
			if w, ok := got.(zk.Watch); ok {
				event := w.Event().Type
				if event == zk.EventSession {
					return nil, happened{ErrSessionLost}
				}
				if s, ok := v.(*source); ok {
					s.event = event
				}
			}
			return v, nil
		}
	}
	switch {
	case over != nil && got == over:
		l.timePassed = l.timePassed || t == l.main
		return starlark.None, nil
	case l.lost != nil && got == l.lost:
		return nil, happened{ErrSessionLost}
	}
	return nil, happened{ErrGaveUp}
}

func pause(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	return l.wait(t, nil, a.of(0))
}

func makeDeadline(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	return &deadline{lock: l, since: l.env.Mark(), d: millis(a.of(0))}, nil
}

// clock gives the process's own time in milliseconds. Only differences mean something.
func clock(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	if l.threads != nil { // the checker reports the line
		l.reportLine(t)
	}
	l.timePassed = l.busy
	now := l.env.Now()
	if l.zero.IsZero() {
		l.zero = now
	}
	return starlark.Float(float64(now.Sub(l.zero)) / 1e6), nil
}

func unique(l *Lock, _ *starlark.Thread, _ arguments) (starlark.Value, error) {
	return starlark.String(l.env.Unique()), nil
}

// background runs a function beside the rest of the process. What goes wrong in the world ends it alone.
func background(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	origin := here(t)
	l.env.Go("background", func() {
		thread := newThread(l)
		thread.SetLocal(originKey, origin)
		_, err := starlark.Call(thread, a.of(0), a.rest(), a.named)
		if e, ok := errors.AsType[*starlark.EvalError](err); ok { // a built-in has no position of its own
			e.CallStack = slices.Insert(e.CallStack, 0, starlark.CallFrame{Name: "background", Pos: origin})
		}
		if l.outcome(err) != nil && l.probe != nil {
			l.probe.TaskFailed(l.describeReturn("background", nil, err))
		}
	})
	return starlark.None, nil
}

// unanswered reports whether an error says nothing about the lock: no answer came, so that what was asked for may be done
// or not, or the server was no master any more, or not yet.
func unanswered(err error) bool {
	for _, e := range []error{zk.ErrConnectionLoss, redis.ErrConnectionLost, redis.ErrTimeout, redis.ErrNoMaster, redis.ErrReadOnly, redis.ErrLoading,
		database.ErrConnectionLost, database.ErrTimeout} {
		if errors.Is(err, e) {
			return true
		}
	}
	return false
}

func attempt(_ *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	v, err := starlark.Call(t, a.of(0), a.rest(), a.named)
	if unanswered(err) {
		return lost{}, nil
	}
	return v, err
}

func fail(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	switch {
	case is[*caught](a.of(0)):
		return nil, happened{a.of(0).(*caught).err}
	case !is[lost](a.of(0)):
		return nil, happened{explicitFailure(textOf(a.of(0)))}
	}
	return nil, happened{connectionErrors[l.recipe.On]}
}

// connectionErrors are the errors that fail(LOST) stands for.
var connectionErrors = [...]error{ZooKeeper: zk.ErrConnectionLoss, Redis: redis.ErrConnectionLost, RedisMasters: redis.ErrConnectionLost,
	Database: database.ErrConnectionLost}

// textOf is a value as a server gets it.
func textOf(v starlark.Value) string {
	switch v := v.(type) {
	case starlark.String:
		return string(v)
	case starlark.Float: // of times, which are whole milliseconds there
		return strconv.FormatInt(int64(v), 10)
	}
	return v.String()
}
