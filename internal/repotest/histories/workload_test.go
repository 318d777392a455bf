package histories

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// Workload is the program of one run. Each process repeatedly acquires the lock, increments the register and releases
// the lock. The processes draw rounds from a shared total, so the survivors take over from any process that fails.
type Workload struct {
	Recipe   *recipe.Recipe
	Fencing  Fencing
	Register *Register
	Rounds   int           // total for all processes
	Unit     time.Duration // the session timeout; all delays are fractions of it
	Seed     uint64

	mu            sync.Mutex
	roundsStarted int
	processStarts uint64
}

// processNames returns the names c1 to cn.
func processNames(n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprint("c", i+1)
	}
	return names
}

// HasRounds reports whether any round has not yet started.
func (w *Workload) HasRounds() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.roundsStarted < w.Rounds
}

// claimRound claims a round. It reports false if none remains.
func (w *Workload) claimRound() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.roundsStarted == w.Rounds {
		return false
	}
	w.roundsStarted++
	return true
}

// newRand returns a separate random source for each start of a process.
func (w *Workload) newRand() *rand.Rand {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.processStarts++
	return rand.New(rand.NewPCG(w.Seed, w.processStarts))
}

// worker is one run of a process's program.
type worker struct {
	*Workload
	proc scenarios.Process
	rand *rand.Rand
	lock *recipe.Lock
}

// Program is the program that each process runs. It closes the session when no rounds remain, or after any error, which
// releases the lock.
func (w *Workload) Program(proc scenarios.Process) {
	worker{w, proc, w.newRand(), w.Recipe.New(proc, locktarget.Target{Name: scenarios.Root, ZK: proc.Target().ZK})}.run()
}

func (w worker) run() {
	w.proc.Phase(trace.Idle, trace.Hold{}, "")
	for w.claimRound() {
		if err := w.round(); err != nil {
			w.proc.Phase(trace.Failed, trace.Hold{}, err.Error())
			w.proc.Target().ZK.Close()
			return
		}
		w.proc.Phase(trace.Idle, trace.Hold{}, "")
	}
	w.proc.Target().ZK.Close()
	w.proc.Phase(trace.Done, trace.Hold{}, "")
}

// round acquires the lock, increments the register and releases the lock. An acquisition that times out is not an
// error.
func (w worker) round() error {
	hold := trace.Hold{Lock: scenarios.Root, Share: int32(w.lock.SetMode(""))}
	w.proc.Phase(trace.Acquiring, hold, "")
	var limit zk.Source
	if w.rand.IntN(4) == 0 {
		limit = w.proc.After(w.randDuration(w.Unit))
	}
	err := w.lock.Acquire(limit)
	if limit != nil {
		w.proc.Stop(limit)
	}
	switch {
	case err == recipe.ErrGaveUp:
		return nil
	case err != nil:
		return err
	}
	w.proc.Phase(trace.Holding, hold, w.lock.Reason())
	if err := w.increment(); err != nil {
		return err
	}
	w.proc.Phase(trace.Releasing, hold, "")
	return w.lock.Release()
}

var errSessionEnded = errors.New("its session has ended, so it lost the lock")

// increment reads the register, works for a while and writes the value plus one. It does not write if it learns
// meanwhile that its session has ended.
func (w worker) increment() error {
	token := int64(0)
	if w.Fencing != Unfenced {
		var err error
		if token, err = w.token(); err != nil {
			return err
		}
	}
	value, err := w.read(token)
	if err != nil {
		return err
	}
	work := w.proc.After(w.randDuration(w.Unit / 3))
	if w.proc.Wait(work, w.proc.Target().ZK.Lost()) != work {
		w.proc.Stop(work)
		return errSessionEnded
	}
	return w.write(value+1, token)
}

var errNotOwner = errors.New("the lock's znode belongs to another session")

// token returns the zxid that created the lock's first znode. It returns errNotOwner if that znode is gone or belongs
// to another session.
func (w worker) token() (int64, error) {
	c := w.proc.Target().ZK
	children, err := c.Children(scenarios.Root)
	if err != nil {
		return 0, err
	}
	stat, exists, err := c.Exists(zk.Join(scenarios.Root, lowestChild(children)))
	switch {
	case err != nil:
		return 0, err
	case !exists || stat.EphemeralOwner != 0 && stat.EphemeralOwner != c.Session():
		return 0, errNotOwner
	}
	return stat.Czxid, nil
}

// lowestChild returns the child with the lowest sequence number, or "" if there are no children.
func lowestChild(children []string) string {
	number := func(name string) string { return name[max(0, len(name)-10):] }
	if len(children) == 0 {
		return ""
	}
	return slices.MinFunc(children, func(a, b string) int { return strings.Compare(number(a), number(b)) })
}

var errRefused = errors.New("the register has seen a newer token")

func (w worker) read(token int64) (int, error) {
	if !w.Fencing.fencesReads() {
		token = 0
	}
	w.record(note{kind: readCall, token: token})
	w.networkDelay()
	value, newest, ok := w.Register.Read(token)
	w.networkDelay()
	if !ok {
		w.record(note{kind: rejection, token: token, newest: newest})
		return 0, errRefused
	}
	w.record(note{kind: readReturn, value: value})
	return value, nil
}

func (w worker) write(value int, token int64) error {
	w.record(note{kind: writeCall, value: value, token: token})
	w.networkDelay()
	newest, ok := w.Register.Write(value, token)
	w.networkDelay()
	if !ok {
		w.record(note{kind: rejection, token: token, newest: newest})
		return errRefused
	}
	w.record(note{kind: writeReturn, value: value})
	return nil
}

// record writes a note to the trace. The call of an access is recorded before it can take effect, and its return
// afterwards.
func (w worker) record(n note) { w.proc.Phase(trace.Holding, trace.Hold{}, n.String()) }

// networkDelay waits for the time that a message takes to or from the register.
func (w worker) networkDelay() { w.proc.Wait(w.proc.After(w.randDuration(w.Unit / 50))) }

// randDuration returns a random duration in (0, limit].
func (w worker) randDuration(limit time.Duration) time.Duration {
	return 1 + time.Duration(w.rand.Int64N(int64(limit)))
}
