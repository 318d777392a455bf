package live

import (
	"maps"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

const (
	// minStall is the shortest delay that counts. An idle machine causes shorter ones.
	minStall = 50 * time.Millisecond

	// A stall is measured from the first probe that it delays, so these intervals bound the error.
	worldProbeInterval  = 20 * time.Millisecond
	serverProbeInterval = 100 * time.Millisecond
)

// Delays holds the time that a run lost to the machine and to Lockstep itself. The simulator loses none.
type Delays struct {
	// Stalled is the total time for which this process did not run, the world was locked, or a running server did not
	// answer. Stalls that overlap count once.
	Stalled time.Duration
	// Faults holds the time that each call of [Driver.Inject] took, in order, or 0 for a call that was quick. A restart,
	// for example, may wait for the server.
	Faults map[fault.Fault][]time.Duration
}

// A delayMeter collects the [Delays] of a world.
type delayMeter struct {
	stalls []span // disjoint, oldest first
	faults map[fault.Fault][]time.Duration
	probes []*probe
}

type span struct{ start, end time.Time }

// A probe periodically checks that the world or one of its servers responds.
type probe struct {
	server    *Node     // nil if the probe only locks the world
	due       time.Time // when the current check would end if nothing stalled
	lastFault int       // the server's LastFault when the current check was scheduled
}

// MeasureDelays starts to measure the run's delays, and returns a function that reports those so far. The probes end
// with the run. They contact the servers, so only a run whose timing is judged should call it.
func (d Driver) MeasureDelays() func() Delays {
	w := d.world
	w.Mu.Lock()
	defer w.Mu.Unlock()
	w.meter = &delayMeter{faults: map[fault.Fault][]time.Duration{}}
	w.startProbe(nil, worldProbeInterval)
	for _, server := range w.Servers {
		w.startProbe(server, serverProbeInterval)
	}
	return func() Delays {
		w.Mu.Lock()
		defer w.Mu.Unlock()
		return w.delays()
	}
}

func (w *World) startProbe(server *Node, interval time.Duration) {
	p := &probe{server: server}
	p.schedule(interval)
	w.meter.probes = append(w.meter.probes, p)
	w.Goroutines.Go(func() {
		for {
			select {
			case <-w.Ctx.Done():
				return
			case <-time.After(time.Until(p.due)):
			}
			if server != nil {
				w.service.Ping(w.Ctx, server)
			}
			w.Mu.Lock()
			w.recordProbe(p)
			p.schedule(interval)
			w.Mu.Unlock()
		}
	})
}

func (p *probe) schedule(interval time.Duration) {
	p.due = time.Now().Add(interval)
	if p.server != nil {
		p.lastFault = p.server.LastFault
	}
}

// isExcused reports whether an injected fault may have delayed the current check. Such a delay belongs to the scenario.
func (p *probe) isExcused() bool {
	if p.server == nil {
		return false
	}
	return p.server.Life != trace.Alive || p.server.LastFault != p.lastFault
}

func (w *World) recordProbe(p *probe) {
	if !p.isExcused() {
		w.RecordStall(p.due)
	}
}

// RecordStall records that something which was due at the given time has not happened until now.
func (w *World) RecordStall(due time.Time) {
	m, stall := w.meter, span{due, time.Now()}
	if m == nil || stall.end.Sub(stall.start) < minStall {
		return
	}
	for len(m.stalls) > 0 {
		last := m.stalls[len(m.stalls)-1]
		if last.end.Before(stall.start) {
			break
		}
		if last.start.Before(stall.start) {
			stall.start = last.start
		}
		m.stalls = m.stalls[:len(m.stalls)-1]
	}
	m.stalls = append(m.stalls, stall)
}

func (w *World) recordInjection(f fault.Fault, took time.Duration) {
	if w.meter == nil {
		return
	}
	if took < minStall {
		took = 0
	}
	w.meter.faults[f] = append(w.meter.faults[f], took)
}

func (w *World) delays() Delays {
	for _, p := range w.meter.probes { // a stall may not have ended yet
		w.recordProbe(p)
	}
	delays := Delays{Faults: maps.Clone(w.meter.faults)}
	for _, stall := range w.meter.stalls {
		delays.Stalled += stall.end.Sub(stall.start)
	}
	return delays
}
