package locktest

import (
	"errors"
	"fmt"
	"runtime"
	"strings"

	"lockstep/internal/program"
)

const (
	fakeScriptSeeds = 40
	scriptFailed    = "The script has failed the test."
)

// scriptSeeds returns the seeds of a script.
func (s *suite) scriptSeeds() []uint64 {
	if s.isVirtual {
		return s.seedList(fakeScriptSeeds)
	}
	return s.seedList(1)
}

// runScript runs a script on a lock that is written against lock.Env, once for each seed, until a run fails.
func (s *suite) runScript(t reporter, script func(*Run)) {
	t.Helper()
	for _, seed := range s.scriptSeeds() {
		r := s.newRun()
		r.isOver = r.hasNewViolation
		var err error
		if r.world, err = s.newWorld(t.Context(), r.clients, r.runClient, seed); err != nil {
			t.Error("locktest: cannot start the run:", err)
			return
		}
		if !s.perform(t, r, seed, script) {
			return
		}
	}
}

// perform plays a run, reports its failure, and closes its world. It returns whether the run has passed.
func (s *suite) perform(t reporter, r *Run, seed uint64, script func(*Run)) (passed bool) {
	t.Helper()
	hadFailed := t.Failed()
	defer func() { // deferred, because a script may call t.Fatal
		t.Helper()
		lines := r.problems()
		if len(lines) == 0 && t.Failed() && !hadFailed {
			lines = []string{scriptFailed}
		}
		if len(lines) > 0 {
			if hasRejectedTTL(r.world.Trace()) {
				lines = append([]string{s.ttlProblem()}, lines...)
			}
			if r.isOverdue && r.impasse != "" && lines[0] != r.impasse {
				lines = append(lines, r.impasse)
			}
			if _, isStuck := errors.AsType[*stuckError](r.err); !isStuck { // otherwise the trace is out of date
				lines = append(lines, r.endLines()...)
			}
			t.Error(s.describeFailure(t.Name(), failure{lines, seed, r.world.Trace(), r.world.Timing(), r.isOverdue}))
		}
		err := r.world.Close()
		if err != nil {
			t.Error("locktest: closing the run:", err)
		}
		passed = len(lines) == 0 && err == nil
	}()
	r.play(func(r *Run) {
		script(r)
		r.endFaults()
		r.serveAll()
		r.settle()
		r.isOverdue = true
	})
	return
}

// runStagedScript runs a script on a lock that uses go-zookeeper, once for each seed, until a run fails.
func (s *suite) runStagedScript(t reporter, script func(*Run)) {
	t.Helper()
	var doubt string
	var hasExited bool
	if isInBubble() {
		outsideBubble(func() { doubt, hasExited = s.stageSeeds(unbubbled{t}, script) })
	} else {
		doubt, hasExited = s.stageSeeds(t, script)
	}
	if hasExited {
		runtime.Goexit() // as t.Fatal and t.Skip would have done on the test's own goroutine
	}
	if doubt != "" {
		t.Skip(doubt)
	}
}

// stageSeeds does the work of runStagedScript. It returns why some run has not shown that the lock passes, and whether the script
// has ended its goroutine.
func (s *suite) stageSeeds(t reporter, script func(*Run)) (doubt string, hasExited bool) {
	t.Helper()
	if !s.prepare(t) {
		return "", false
	}
	hadFailed := t.Failed()
	_, doubt = s.runSeeds(t, s.scriptSeeds(), 1, func(seed uint64) (*program.Trial, error) {
		if hasExited { // the script has skipped the test
			return nil, errScriptExited
		}
		trial, returned, err := s.stage(t, seed, script)
		hasExited = err == nil && !returned
		if err == nil && trial.Failure == nil && t.Failed() && !hadFailed {
			trial.Failure = []string{scriptFailed}
		}
		return trial, err
	})
	return doubt, hasExited
}

var errScriptExited = errors.New("the script has ended the test")

// stage runs a script once under the rules of the cases. It also reports whether the script has returned.
func (s *suite) stage(t reporter, seed uint64, script func(*Run)) (_ *program.Trial, returned bool, _ error) {
	r := s.newRun()
	r.isStaged = true
	var ending []string
	var isUnfinished bool
	trial, err := s.trials.Script(t.Context(), s.clients, seed, sessionTimeout, func(stage *program.Stage) {
		r.world = stagedWorld{stage, r.clients, s.isVirtual}
		r.isOver = stage.IsOver
		isUnfinished = true
		r.play(script)
		isUnfinished = false
		ending = r.endLines()
	})
	if err != nil {
		return nil, false, err
	}
	switch {
	case trial.Failure != nil:
	case r.err != nil:
		trial.Failure = []string{r.err.Error()}
	case r.impasse != "":
		trial.Failure = append([]string{r.impasse}, ending...)
	}
	return trial, !isUnfinished, nil
}

// reportCost logs the requests and notifications that one release causes.
func (s *suite) reportCost(t reporter) {
	t.Helper()
	var report string
	trial, _, err := s.stage(t, 1, func(r *Run) {
		r.Start("c1")
		r.AwaitHolder("c1")
		r.Start(r.clients[1:]...)
		before := r.Counts()
		r.Release("c1")
		r.AwaitHolder()
		r.settle()
		after := r.Counts()
		report = fmt.Sprintf("One release with %d waiting: requests: %d, notifications: %d.",
			len(r.clients)-1, after.Requests-before.Requests, after.Notifications-before.Notifications)
	})
	if err == nil && report != "" { // the cases report what goes wrong
		t.Log(strings.Join(append([]string{report}, trial.Notes...), " "))
	}
}
