package sim

import (
	"fmt"
	"slices"
	"time"

	"lockstep/trace"
)

// A client in an infinite loop would keep the simulation running forever. The world therefore
// measures the work done since any client last made progress, that is, changed phase. It counts
// calls and not wall-clock time, so a run stops at the same event on every machine.

// maxCalls limits the number of calls that all clients together can make without progress. For comparison, 20,000
// clients that are all woken by one release make 60,000 calls. It is a variable so that tests can lower it.
var maxCalls = 1_000_000

const (
	// minPollInterval is the shortest time between pauses for which a loop counts as polling rather than spinning.
	// Calls made while polling do not count toward maxCalls.
	minPollInterval = 10 * time.Microsecond
	// maxScannedItems limits the work that a loop may cause by adding znodes, keys or tasks without making progress.
	// The work is estimated as the number of added items that later calls have to scan. Such a loop gets slower with
	// each iteration, and would take hours to reach maxCalls.
	maxScannedItems = 2_000_000
	sampleInterval  = 128 // number of calls between runs of sampleGrowth
	itemsPerNode    = 4   // items that each node may add before they count toward maxScannedItems
)

// clientStats counts the calls that one client has made since any client last changed phase.
type clientStats struct {
	generation            int // value of loopStats.generation when the counts were last reset
	calls                 int
	totalCalls            int             // all calls, including those made while polling
	pos                   trace.SourcePos // source position of the last call
	lastActive, lastPause trace.Time      // time of the run's last activity as of the latest pause, and time of that pause
	tasks, znodes         additions       // background tasks started, and sequential znodes requested less those deleted
	hasStartedTask        bool            // at any time, because a task outlives a change of phase
}

// additions counts the items of one kind that a client has added.
type additions struct {
	count int
	pos   trace.SourcePos // source position of the call that added the last one, if it is known
}

// loopStats counts the calls of all clients, and the items that they have added, since any client last changed phase.
type loopStats struct {
	generation                 int // incremented whenever a client changes phase
	calls                      int
	callsSinceSample, listings int // calls made, and getChildren requests sent, since the last sample
	tasks                      int // background tasks started
	znodes, otherItems         growth
	servers                    []int // indexes into World.nodes
}

// growth estimates the cost of repeatedly scanning a collection while it grows.
type growth struct {
	sampled                  bool
	base, peak, scannedItems int
}

// sample records the collection's current size and the number of scans since the previous sample. The first sample sets
// a baseline of size+allowed. Whenever the size reaches a new peak, each scan adds the number of items above that
// baseline to g.scannedItems.
func (g *growth) sample(size, scans, allowed int) {
	if !g.sampled {
		g.sampled, g.base = true, size+allowed
	}
	if size > g.peak {
		g.peak = size
		g.scannedItems += scans * max(0, size-g.base)
	}
}

// Err returns the error that stopped the simulation, such as a [LoopError], or nil.
func (w *World) Err() error { return w.err }

// positionThreshold is the number of calls that a client may make without progress before the simulator starts to track
// its source position.
const positionThreshold = 8

// NeedsLine reports whether the program should record its source position with [Runtime.Stand] before its next call. A
// run that discards its events needs the position only to report an infinite loop.
func (r *Runtime) NeedsLine() bool { return r.proc.needsLine() }

// SetTaskOrigin records the source position of the next call of [Runtime.Go], for the error about a loop that keeps starting tasks.
func (r *Runtime) SetTaskOrigin(file string, line int) {
	r.proc.stats.tasks.pos = trace.SourcePos{File: file, Line: int32(line)}
}

func (p *Proc) needsLine() bool { return p.stats.totalCalls >= positionThreshold || p.Trace().Kept() }

// countCall counts a call by the process, and stops the world if it appears to be in an infinite loop.
func (p *Proc) countCall(r taskRequest) {
	global, client := &p.world.stats, &p.stats
	if client.generation != global.generation {
		client.generation, client.calls, client.totalCalls = global.generation, 0, 0
		client.tasks.count, client.znodes.count = 0, 0
	}
	switch r := r.(type) {
	case phaseRequest:
		*global = loopStats{generation: global.generation + 1, servers: global.servers}
		return
	case goRequest:
		global.tasks++
		client.tasks.count++
		client.hasStartedTask = true
	case afterRequest:
		if !isPause(r.id) {
			break
		}
		// Do not count the calls of a polling loop. Provided that time passes and nothing else happens, polling does
		// not keep a run from ending.
		active := p.world.trace.Summary().Active
		if active == client.lastActive && p.Now().Sub(client.lastPause) >= minPollInterval {
			global.calls -= client.calls
			client.calls = 0
		}
		client.lastActive, client.lastPause = active, p.Now()
	}
	client.calls++
	client.totalCalls++
	if p.needsLine() {
		client.pos = p.runtime.pos
	}
	global.calls++
	if global.calls > maxCalls {
		p.world.err = p.world.spinError(p)
		return
	}
	global.callsSinceSample++
	if global.callsSinceSample == sampleInterval {
		p.world.sampleGrowth()
	}
}

// countZnodes counts a request that adds or removes a znode. A create that is not sequential may fail each time, so it does
// not count. Describing a message is slow, so this is only for a run whose znodes are already piling up.
func (w *World) countZnodes(from trace.Node, m Message) {
	p, ok := w.nodes[from].node.(*Proc)
	if !ok {
		return
	}
	switch request := m.Describe(); {
	case request.Class != trace.Request:
	case request.Append:
		p.stats.znodes = additions{count: p.stats.znodes.count + 1}
		if !p.stats.hasStartedTask { // otherwise the position may be that of another task
			p.stats.znodes.pos = p.stats.pos
		}
	case request.Op == trace.Delete:
		p.stats.znodes.count--
	}
}

// sampleGrowth measures the number of znodes, server entries and tasks, and stops the world if a loop appears to be
// adding to them without end.
func (w *World) sampleGrowth() {
	stats := &w.stats
	if stats.servers == nil {
		for i, n := range w.trace.Nodes {
			if n.Role == trace.Server {
				stats.servers = append(stats.servers, i)
			}
		}
	}
	znodes, others := 0, stats.tasks
	for _, i := range stats.servers {
		switch server := w.nodes[i].node.(type) {
		case interface{ ZnodeCount() int }:
			znodes = max(znodes, server.ZnodeCount())
		case interface{ EntryCount() int }:
			others = max(others, server.EntryCount())
		}
	}
	allowed := itemsPerNode * len(w.nodes)
	stats.znodes.sample(znodes, stats.listings, allowed)
	stats.otherItems.sample(others, stats.callsSinceSample, allowed)
	stats.callsSinceSample, stats.listings = 0, 0
	switch {
	case stats.znodes.scannedItems > maxScannedItems:
		w.err = w.growthError(func(c *clientStats) additions { return c.znodes }, "; the loop keeps creating znodes")
	case stats.otherItems.scannedItems <= maxScannedItems:
	case stats.tasks == others:
		w.err = w.growthError(func(c *clientStats) additions { return c.tasks }, "; the loop keeps starting background tasks")
	default:
		w.err = w.unattributedGrowthError("; the loop keeps adding data to the server")
	}
}

// loopingClients returns the clients that have made enough calls without progress to be in a loop.
func (w *World) loopingClients() (clients []*Proc) {
	for i := range w.nodes {
		p, ok := w.nodes[i].node.(*Proc)
		if ok && p.stats.generation == w.stats.generation && p.stats.totalCalls >= positionThreshold {
			clients = append(clients, p)
		}
	}
	return clients
}

// spinError returns an error that names the busiest client and its position in the recipe.
func (w *World) spinError(caller *Proc) error {
	busiest := caller
	for _, p := range w.loopingClients() {
		if p.stats.calls > busiest.stats.calls {
			busiest = p
		}
	}
	return busiest.loopError(busiest.stats.pos, busiest.stats.calls, "")
}

// growthError returns an error that names the client that has added the most items, and the position at which it adds them.
// The busiest client may be another, such as one that renews a lease.
func (w *World) growthError(added func(*clientStats) additions, detail string) error {
	var culprit *Proc
	most := additions{count: itemsPerNode}
	for _, p := range w.loopingClients() {
		if a := added(&p.stats); a.count > most.count {
			culprit, most = p, a
		}
	}
	if culprit == nil {
		return w.unattributedGrowthError(detail)
	}
	return culprit.loopError(most.pos, culprit.stats.totalCalls, detail)
}

// unattributedGrowthError is like growthError, for items whose origin is not known. It names a client only if there is no other
// loop to suspect: every looping client is at the same position, and none has a background task.
func (w *World) unattributedGrowthError(detail string) error {
	clients := w.loopingClients()
	mayBeInOtherLoop := func(p *Proc) bool { return p.stats.pos != clients[0].stats.pos || p.stats.hasStartedTask }
	if len(clients) == 0 || slices.ContainsFunc(clients, mayBeInOtherLoop) {
		return &LoopError{Message: "possible infinite loop: no client made progress" + detail}
	}
	first := clients[0]
	return first.loopError(first.stats.pos, first.stats.totalCalls, detail)
}

func (p *Proc) loopError(at trace.SourcePos, calls int, detail string) error {
	return &LoopError{at, fmt.Sprintf("possible infinite loop: %s made %d calls while no client made progress%s",
		p.world.trace.Name(p.node), calls, detail)}
}

// LoopError reports a client that appears to be in an infinite loop.
type LoopError struct {
	At      trace.SourcePos // position of a call in the loop; zero if that is not known, or not in a recipe
	Message string
}

func (e *LoopError) Error() string {
	if e.At.Line == 0 {
		return e.Message
	}
	return fmt.Sprintf("%s:%d: %s", e.At.File, e.At.Line, e.Message)
}
