package sim

import (
	"fmt"
	"time"

	"lockstep/trace"
)

// A client in an infinite loop would keep the simulation running forever. The world therefore
// measures the work done since any client last made progress, that is, changed phase. It counts
// calls and not wall-clock time, so a run stops at the same event on every machine.

// mostCalls limits the calls of all clients without progress. A herd of 20,000 makes 60,000.
// Tests lower it.
var mostCalls = 1_000_000

const (
	// minPollInterval separates polling, which lets time pass and is not counted, from spinning.
	minPollInterval = 10 * time.Microsecond
	// A loop that keeps adding znodes, keys or tasks gets slower with each iteration, and would take
	// hours to reach mostCalls. maxScanned limits how many of the added items its calls may process.
	maxScanned   = 2_000_000
	sampleEvery  = 128 // calls between measurements of growth
	itemsPerNode = 4   // growth that is normal for each client
)

// clientTally counts a client's calls since the last progress.
type clientTally struct {
	phases, calls  int
	total          int        // calls, including polls
	spot           trace.Spot // where it made its last call
	active, paused trace.Time // the last activity before its last pause, and the time of that pause
}

// tally counts all calls, and the growth of the state, since the last progress.
type tally struct {
	phases, calls       int
	unsampled, listings int // calls made, and getChildren requests sent, since the last sample
	tasks               int // background tasks started
	znodes, others      growth
	servers             []int // indexes into World.nodes
}

// growth estimates the cost of repeatedly scanning a collection while it grows.
type growth struct {
	sampled             bool
	base, peak, scanned int
}

func (g *growth) sample(size, scans, allowed int) {
	if !g.sampled {
		g.sampled, g.base = true, size+allowed
	}
	if size > g.peak {
		g.peak = size
		g.scanned += scans * max(0, size-g.base)
	}
}

// Broken returns the error that stopped the simulation, such as an infinite loop, or nil.
func (w *World) Broken() error { return w.broken }

// suspectCalls is the number of calls without progress from which a client might be blamed for a loop.
const suspectCalls = 8

// NeedsLine reports whether the next call should be preceded by Stand. A run that discards its events needs the line
// only to report an infinite loop.
func (r *Runtime) NeedsLine() bool { return r.proc.needsLine() }

func (p *Proc) needsLine() bool { return p.tally.total >= suspectCalls || p.Trace().Kept() }

// counts follows what a process asks for.
func (p *Proc) counts(r request) {
	all, own := &p.w.tally, &p.tally
	if own.phases != all.phases {
		own.phases, own.calls, own.total = all.phases, 0, 0
	}
	switch r := r.(type) {
	case phaseRequest:
		*all = tally{phases: all.phases + 1, servers: all.servers}
		return
	case goRequest:
		all.tasks++
	case afterRequest:
		if !isPause(r.id) {
			break
		}
		// Polling does not keep a run from ending, as long as time passes and nothing else happens.
		active := p.w.trace.Summary().Active
		if active == own.active && p.Now().Sub(own.paused) >= minPollInterval {
			all.calls -= own.calls
			own.calls = 0
		}
		own.active, own.paused = active, p.Now()
	}
	own.calls++
	if own.total++; p.needsLine() {
		own.spot = p.runtime.spot
	}
	if all.calls++; all.calls > mostCalls {
		p.w.broken = p.w.blame(p, "")
	} else if all.unsampled++; all.unsampled == sampleEvery {
		p.w.sampleGrowth(p)
	}
}

// sampleGrowth stops the world if a loop keeps adding to its state.
func (w *World) sampleGrowth(caller *Proc) {
	all := &w.tally
	if all.servers == nil {
		for i, n := range w.trace.Nodes {
			if n.Role == trace.Server {
				all.servers = append(all.servers, i)
			}
		}
	}
	znodes, others := 0, all.tasks
	for _, i := range all.servers {
		switch server := w.nodes[i].node.(type) {
		case interface{ ZnodeCount() int }:
			znodes = max(znodes, server.ZnodeCount())
		case interface{ EntryCount() int }:
			others = max(others, server.EntryCount())
		}
	}
	allowed := itemsPerNode * len(w.nodes)
	all.znodes.sample(znodes, all.listings, allowed)
	all.others.sample(others, all.unsampled, allowed)
	all.unsampled, all.listings = 0, 0
	switch {
	case all.znodes.scanned > maxScanned:
		w.broken = w.blame(caller, "; the loop keeps creating znodes")
	case all.others.scanned <= maxScanned:
	case all.tasks == others:
		w.broken = w.blame(caller, "; the loop keeps starting background tasks")
	default:
		w.broken = w.blame(caller, "; the loop keeps adding data to the server")
	}
}

// blame names the busiest client and its position in the recipe.
func (w *World) blame(caller *Proc, detail string) error {
	busiest := caller
	for i := range w.nodes {
		if p, ok := w.nodes[i].node.(*Proc); ok && p.tally.phases == w.tally.phases && p.tally.calls > busiest.tally.calls {
			busiest = p
		}
	}
	return &LoopError{busiest.tally.spot, fmt.Sprintf("possible infinite loop: %s made %d calls while no client made progress%s",
		w.trace.Name(busiest.node), busiest.tally.calls, detail)}
}

// LoopError reports a client that appears to be in an infinite loop.
type LoopError struct {
	At      trace.Spot // the client's last call; zero if it is not running a recipe
	Message string
}

func (e *LoopError) Error() string {
	if e.At.Line == 0 {
		return e.Message
	}
	return fmt.Sprintf("%s:%d: %s", e.At.File, e.At.Line, e.Message)
}
