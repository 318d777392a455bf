package scenarios

import (
	"errors"
	"slices"
	"time"

	"lockstep/internal/service"
	"lockstep/lock"
	"lockstep/lock/resource"
	"lockstep/trace"
	"lockstep/zk"
)

// Root is where locks are in ZooKeeper, and Key in Redis and in databases.
const (
	Root = "/lock"
	Key  = "lock"
)

// GoOn is the order to go on with the job: as a rule, to let go of the lock.
const GoOn = "go on"

// Task is one step of what a process does with its locks. Does says which of the other fields it uses.
type Task struct {
	Does     string
	Lock     string        // acquire, release: the name of one of several
	Mode     string        // and what for, such as "read"
	For      time.Duration // acquire: at most so long, 0 for ever; hold, wait: so long, 0 until it is told to go on
	StepBack time.Duration // hold: how long it goes on without a connection; 0: until it is told that its session is over
	Run      string        // run: a function of the recipe's
	Znode    string        // delete: its path
	Times    int           // repeat
	Do, Else []Task        // repeat, try; what is done if that fails
}

// What a Task does.
const (
	doAcquire = "acquire"
	doRelease = "release"
	doHold    = "hold"
	doWait    = "wait"
	doRead    = "read"  // the account that the lock protects
	doWrite   = "write" // what it has read and a little more
	doRun     = "run"
	doDelete  = "delete"
	doRepeat  = "repeat"
	doTry     = "try"
)

// worker is a process at its job.
type worker struct {
	Process
	plan    *Plan
	locks   map[string]*lock.Lock // by their names
	holds   []held                // what it has acquired and not given back, in this order
	account int64                 // what it has read
}

// held is a part in a lock: by which of them, what for, and how it stands in the trace.
type held struct {
	*lock.Lock
	mode string
	part trace.Hold
}

// job is what a process does. Then it closes its session. Who fails keeps the session, so that everybody sees what the
// recipe has left behind.
func (p *Plan) job(me Process) {
	me.Phase(trace.Idle, trace.Hold{}, "")
	w := p.newWorker(me)
	if err := w.all(p.Job(me.Name())); err != nil {
		w.abandon(err)
	} else {
		w.finish()
	}
}

// newWorker starts the recipe once for each of the plan's locks.
func (p *Plan) newWorker(me Process) *worker {
	w := &worker{Process: me, plan: p, locks: map[string]*lock.Lock{}}
	var env lock.Env = me
	if c, ok := me.(*service.Client); ok {
		env = c.Env // saves an indirection on every request
	}
	for _, name := range p.Locks {
		at := me.Place()
		at.Name, at.Lease = p.service().Path(name), p.World.Redis.Lease
		w.locks[name] = p.Recipe.New(env, at)
	}
	return w
}

// abandon reports a failed job and releases its locks.
func (w *worker) abandon(err error) {
	w.Phase(trace.Failed, trace.Hold{}, inWords(err))
	if err != errLostWhileHolding { // the session may live, and with it the place in the queue
		for _, h := range slices.Backward(w.holds) {
			h.Wants(h.mode)
			h.Release()
		}
	}
}

// finish closes the session, if there is one, and reports a completed job.
func (w *worker) finish() {
	if w.plan.service().Sessions {
		w.Place().ZK.Close()
	}
	w.Phase(trace.Done, trace.Hold{}, "")
}

// inWords is why a process gives up its job.
func inWords(err error) string {
	switch {
	case errors.Is(err, zk.ErrSessionExpired):
		return "its session expired"
	case errors.Is(err, zk.ErrConnectionLoss):
		return "its connection was lost before the reply arrived"
	}
	return err.Error()
}

var (
	errLostWhileHolding = errors.New("its session expired, so it lost the lock")
	errSteppedBack      = errors.New("it is disconnected and may have lost the lock")
	errNotSure          = errors.New("it may have lost the lock, so it does not write")
	errOverdue          = errors.New("its lease may have expired")
)

func (w *worker) all(tasks []Task) error {
	for i := range tasks {
		if err := w.do(&tasks[i]); err != nil {
			return err
		}
	}
	return nil
}

func (w *worker) do(t *Task) error {
	switch t.Does {
	case doAcquire:
		return w.acquire(t)
	case doRelease:
		return w.release(t)
	case doHold:
		return w.hold(t)
	case doWait:
		w.Wait(w.enough(t))
	case doRead:
		return w.use(resource.Access{})
	case doWrite:
		return w.write()
	case doRun:
		return w.run(t)
	case doDelete:
		return w.delete(t.Znode)
	case doRepeat:
		for range t.Times {
			if err := w.all(t.Do); err != nil {
				return err
			}
		}
	case doTry:
		return w.try(t)
	}
	return nil
}

// write deposits into the account, unless the recipe finds that the lock may be lost.
func (w *worker) write() error {
	if n := len(w.holds); n > 0 {
		if holds, err := w.holds[n-1].Holds(); err != nil || !holds {
			return errNotSure
		}
	}
	return w.use(resource.Access{Write: true, Sum: w.account + w.plan.deposit(w.Name())})
}

func (w *worker) run(t *Task) error {
	w.Phase(trace.Running, trace.Hold{}, t.Run)
	if err := w.locks[t.Lock].Run(t.Run); err != nil {
		return err
	}
	w.rest("")
	return nil
}

func (w *worker) delete(path string) error { return w.Place().ZK.Delete(path, zk.AnyVersion) }

func (w *worker) acquire(t *Task) error {
	h := w.wants(t)
	w.Phase(trace.Acquiring, h.part, "")
	var giveUp []zk.Source
	if t.For > 0 {
		giveUp = append(giveUp, w.After(t.For))
	}
	err := h.Acquire(giveUp...)
	for _, limit := range giveUp {
		w.Stop(limit)
	}
	if err != nil {
		return err
	}
	w.holds = append(w.holds, h)
	w.Phase(trace.Holding, h.part, h.Because())
	return nil
}

// wants is what a task acquires or gives back.
func (w *worker) wants(t *Task) held {
	l := w.locks[t.Lock]
	return held{l, t.Mode, trace.Hold{Lock: w.plan.service().Path(t.Lock), Share: int32(l.Wants(t.Mode))}}
}

func (w *worker) release(t *Task) error {
	h := w.wants(t)
	for i, other := range slices.Backward(w.holds) {
		if other == h {
			w.holds = slices.Delete(w.holds, i, i+1)
			break
		}
	}
	w.Phase(trace.Releasing, h.part, "")
	if err := h.Release(); err != nil {
		return err
	}
	w.rest("")
	return nil
}

// rest reports that the process neither acquires nor releases now.
func (w *worker) rest(why string) {
	if len(w.holds) > 0 {
		w.Phase(trace.Holding, trace.Hold{}, why)
	} else {
		w.Phase(trace.Idle, trace.Hold{}, why)
	}
}

// try does some tasks, and goes on if one fails. What they have acquired is given back then.
func (w *worker) try(t *Task) error {
	had := len(w.holds)
	err := w.all(t.Do)
	if err == nil {
		return nil
	}
	for len(w.holds) > had {
		h := w.holds[len(w.holds)-1]
		w.holds = w.holds[:len(w.holds)-1]
		w.Phase(trace.Releasing, h.part, "")
		if err != errLostWhileHolding {
			h.Wants(h.mode)
			h.Release()
		}
	}
	w.rest(inWords(err))
	return w.all(t.Else)
}

// deposit is what a process adds to the account in each of its holds: the first of them all 50, every other one 20.
func (p *Plan) deposit(process string) int64 {
	if process == p.Processes[0] {
		return 50
	}
	return 20
}

// use accesses the account, with the token of the newest hold.
func (w *worker) use(a resource.Access) error {
	if n := len(w.holds); n > 0 {
		a.Token = w.holds[n-1].Token()
	}
	has, err := w.Use(a)
	w.account = has
	return err
}

// enough is a source that fires when a task is to end.
func (w *worker) enough(t *Task) zk.Source {
	if t.For > 0 {
		return w.After(t.For)
	}
	return w.Order(GoOn)
}

// hold keeps what the process has for a time, or until it is told to go on.
func (w *worker) hold(t *Task) error {
	enough := w.enough(t)
	if w.plan.service().Sessions {
		return w.holdSession(w.Place().ZK, enough, t.StepBack)
	}
	// Other servers tell the holder nothing: its last word was that it has the lock.
	var patience zk.Source
	if t.StepBack > 0 {
		patience = w.After(t.StepBack)
	}
	if w.Wait(enough, patience) != enough {
		return errOverdue
	}
	if patience != nil {
		w.Stop(patience)
	}
	return nil
}

// holdSession is hold for a lock that lasts as long as a session.
func (w *worker) holdSession(c zk.Client, enough zk.Source, stepBack time.Duration) error {
	lost := c.Lost()
	for {
		var broken zk.Source
		if stepBack > 0 {
			broken = c.Disconnected()
		}
		switch w.Wait(enough, lost, broken) {
		case enough:
			return nil
		case lost:
			return errLostWhileHolding
		}
		patience := w.After(stepBack)
		got := w.Wait(enough, lost, patience)
		w.Stop(patience)
		switch {
		case got == enough:
			return nil
		case got == lost:
			return errLostWhileHolding
		case c.State() == zk.StateDisconnected:
			return errSteppedBack
		}
	}
}
