// Package simenv implements lock.Env on the simulator, for any service.
package simenv

import (
	"time"

	"lockstep/lock"
	"lockstep/sim"
	"lockstep/zk"
)

// Env is what a program may ask of its world besides its servers.
type Env struct{ *sim.Runtime }

var _ lock.Env = Env{}

// Source makes the world's sources into those that locks wait for.
type Source struct{ *sim.Source }

// Base is the source itself. Whatever embeds a Source has it, and can be waited for.
func (s Source) Base() *sim.Source { return s.Source }

// Order is a source that fires when a driver gives the process this order.
func (e Env) Order(name string) zk.Source { return Source{e.Runtime.Order(name)} }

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

func (e Env) After(d time.Duration) zk.Source { return Source{e.Runtime.After(d)} }

func (e Env) Pause(d time.Duration) zk.Source { return Source{e.Runtime.Pause(d)} }

func (e Env) Stop(timer zk.Source) { e.Runtime.Stop(timer.(Source).Source) }

func (e Env) Mark() lock.Mark { return lock.Mark(e.Runtime.Mark()) }

func (e Env) Passed(since lock.Mark, d time.Duration) bool {
	return e.Runtime.Passed(int64(since), d)
}

// Now is the process's wall clock. Runs begin at Epoch.
func (e Env) Now() time.Time { return Epoch.Add(e.Clock()) }

func (e Env) Go(_ string, task func()) { e.Runtime.Go(task) }

// Epoch is the date at which simulated runs begin.
var Epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
