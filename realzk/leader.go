package realzk

import (
	"regexp"
	"strconv"
	"sync"

	"lockstep/internal/zookeeper/fourletter"
	"lockstep/trace"
)

// A leaderTracker knows which server leads the ensemble, because only the leader ends sessions and no frame names it. It
// asks the servers with the command "srvr", which ZooKeeper allows by default. An election closes every connection, so the
// answer can change only when the run opens a new one.
type leaderTracker struct {
	world *World

	// w.rt.Mu guards the fields below.
	server      int  // index of the server that last led, or unknownLeader
	isSearching bool // a search is in progress
	isOutdated  bool // a connection has been opened since that search began
	searchEnded *sync.Cond
}

const unknownLeader = -1

func newLeaderTracker(w *World) *leaderTracker {
	return &leaderTracker{world: w, server: unknownLeader, searchEnded: sync.NewCond(&w.rt.Mu)}
}

// leaderOr returns the leader's node or, if no server has claimed that role, the node of server i.
func (w *World) leaderOr(i int) trace.Node {
	if w.leader.server != unknownLeader {
		i = w.leader.server
	}
	return w.servers[i].ID
}

// refresh starts a search for the leader in the background.
func (l *leaderTracker) refresh() {
	w := l.world
	l.isOutdated = true
	if l.isSearching || len(w.servers) == 1 || w.rt.Closing {
		return
	}
	l.isSearching = true
	w.rt.Goroutines.Go(func() {
		w.rt.Mu.Lock()
		defer w.rt.Mu.Unlock()
		for l.isOutdated && !w.rt.Closing {
			l.isOutdated = false
			w.rt.Mu.Unlock()
			if l.update() && w.cfg.Ask {
				l.recordReport() // the run may end before the next poll
			}
			w.rt.Mu.Lock()
		}
		l.isSearching = false
		l.searchEnded.Broadcast()
		w.rt.Notify()
	})
}

// await waits for the search in progress. It releases the mutex meanwhile.
func (l *leaderTracker) await() {
	for l.isSearching {
		l.searchEnded.Wait()
	}
}

// leaderAttempts limits the queries for one answer. A busy server may miss the deadline of a command.
const leaderAttempts = 3

// update asks the servers for their roles, and reports whether the leader has changed. The caller must not hold the mutex.
func (l *leaderTracker) update() bool {
	w := l.world
	if len(w.servers) == 1 {
		return false
	}
	found := unknownLeader
	for attempt := 0; attempt < leaderAttempts && found == unknownLeader; attempt++ {
		found = newestLeader(w.askRunning("srvr"))
	}
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	if found == unknownLeader || found == l.server {
		return false
	}
	l.server = found
	return true
}

// recordReport records the leader's statistics in the trace. The caller must not hold the mutex.
func (l *leaderTracker) recordReport() {
	l.world.rt.Mu.Lock()
	server := l.server
	l.world.rt.Mu.Unlock()
	if server == unknownLeader {
		return
	}
	for range leaderAttempts {
		if l.world.pollServer(server).Mode != trace.Silent {
			return
		}
	}
}

var zxidLine = regexp.MustCompile(`(?m)^Zxid: (0x[0-9a-f]+)`)

// newestLeader returns the index of the leader among the outputs of "srvr", or unknownLeader. A deposed leader keeps its role
// for a few ticks, but its zxid has a lower epoch.
func newestLeader(outputs []string) int {
	leader, newest := unknownLeader, int64(-1)
	for i, output := range outputs {
		match := zxidLine.FindStringSubmatch(output)
		if match == nil || fourletter.Mode(output) != "leader" {
			continue
		}
		if zxid, err := strconv.ParseInt(match[1], 0, 64); err == nil && zxid > newest {
			leader, newest = i, zxid
		}
	}
	return leader
}
