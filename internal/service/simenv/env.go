// Package simenv implements [lockstep/lock.Env] on the simulator, for any service.
package simenv

import (
	"time"

	"lockstep/lock"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// Env implements [lockstep/lock.Env] for a simulated process.
type Env struct{ *sim.Runtime }

// Source adapts a simulator source to [zk.Source].
type Source struct{ *sim.Source }

// Base returns the underlying simulator source. [Env.Wait] accepts any type with this method, such as one that embeds
// Source.
func (s Source) Base() *sim.Source { return s.Source }

// Order returns a source that fires each time the driver of the simulation sends the named order to the process.
func (e Env) Order(name string) zk.Source { return Source{e.Runtime.Order(name)} }

// Wait implements [lockstep/lock.Env]. It panics if a source does not belong to a simulation.
func (e Env) Wait(sources ...zk.Source) zk.Source {
	list := e.List(len(sources))[:len(sources)]
	for i, s := range sources {
		switch s := s.(type) {
		case nil:
			list[i] = nil
		case Source:
			list[i] = s.Source
		case interface{ Base() *sim.Source }:
			list[i] = s.Base()
		default:
			panic("simenv: the source does not belong to a simulation: " + s.String())
		}
	}
	return sources[e.Runtime.Wait(list...)]
}

// After implements [lockstep/lock.Env].
func (e Env) After(d time.Duration) zk.Source { return Source{e.Runtime.After(d)} }

// Pause implements [lockstep/lock.Env].
func (e Env) Pause(d time.Duration) zk.Source { return Source{e.Runtime.Pause(d)} }

// Stop implements [lockstep/lock.Env].
func (e Env) Stop(timer zk.Source) { e.Runtime.Stop(timer.(Source).Source) }

// Mark implements [lockstep/lock.Env].
func (e Env) Mark() lock.Mark { return lock.Mark(e.Runtime.Mark()) }

// Passed implements [lockstep/lock.Env].
func (e Env) Passed(since lock.Mark, d time.Duration) bool {
	return e.Runtime.Passed(int64(since), d)
}

// Now returns the time on the process's wall clock. Runs begin at [Epoch].
func (e Env) Now() time.Time { return Epoch.Add(e.Clock()) }

// Go implements [lockstep/lock.Env]. It ignores the task's name.
func (e Env) Go(_ string, task func()) { e.Runtime.Go(task) }

// Epoch is the date at which simulated runs begin.
var Epoch = trace.SimulatedEpoch
