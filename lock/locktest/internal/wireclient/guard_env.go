package wireclient

import (
	"time"

	"lockstep/lock"
	"lockstep/zk"
)

// A guardedEnv does not embed its Env, so that a method that is added to the interface cannot bypass the guard.
type guardedEnv struct {
	guard *guard
	env   lock.Env
}

func (e guardedEnv) Wait(sources ...zk.Source) zk.Source {
	e.guard.check()
	return e.env.Wait(sources...)
}

func (e guardedEnv) After(d time.Duration) zk.Source {
	e.guard.check()
	return e.env.After(d)
}

func (e guardedEnv) Pause(d time.Duration) zk.Source {
	e.guard.check()
	return e.env.Pause(d)
}

func (e guardedEnv) Stop(timer zk.Source) {
	e.guard.check()
	e.env.Stop(timer)
}

func (e guardedEnv) Mark() lock.Mark {
	e.guard.check()
	return e.env.Mark()
}

func (e guardedEnv) Passed(since lock.Mark, d time.Duration) bool {
	e.guard.check()
	return e.env.Passed(since, d)
}

func (e guardedEnv) Name() string {
	e.guard.check()
	return e.env.Name()
}

func (e guardedEnv) Unique() string {
	e.guard.check()
	return e.env.Unique()
}

func (e guardedEnv) Now() time.Time {
	e.guard.check()
	return e.env.Now()
}

func (e guardedEnv) Go(name string, task func()) {
	e.guard.check()
	e.env.Go(name, func() { runAsTask(task) })
}

func (e guardedEnv) Stand(file string, line int) {
	e.guard.check()
	e.env.Stand(file, line)
}

func (e guardedEnv) Halt(err error) {
	e.guard.check()
	e.env.Halt(err)
}
