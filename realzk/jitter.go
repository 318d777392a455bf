package realzk

import (
	"context"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/internal/zookeeper/wire"
)

// On a busy machine, the servers, the library and the processes are all scheduled late, which shifts every time in a
// run. The world measures this delay by timing a periodic sync request, which a follower must forward to the leader.

const (
	jitterInterval = 100 * time.Millisecond
	// UsualSlack is the delay to allow for waking a thread and delivering an event on an idle machine.
	UsualSlack = 250 * time.Millisecond
)

// measureJitter records the worst scheduling delay. It stops when the world is closed, a request fails or a server
// fault is injected, because later delays would be caused by the fault.
func (w *World) measureJitter() {
	sess, err := w.cluster().dialAny(w.rt.Ctx, "measuring", nil)
	if err != nil {
		return // no server is reachable
	}
	defer sess.Close()
	for {
		start := time.Now()
		select {
		case <-w.rt.Ctx.Done():
			return
		case <-time.After(jitterInterval):
		}
		_, _, err := sess.Do(&wire.SyncRequest{Path: "/"})
		w.rt.Mu.Lock()
		stop := err != nil || w.serverFaulted
		if !w.serverFaulted && w.rt.Ctx.Err() == nil { // a request that timed out also counts
			w.maxJitter = max(w.maxJitter, time.Since(start)-jitterInterval)
			w.rt.RecordStall(start.Add(jitterInterval))
		}
		w.rt.Mu.Unlock()
		if stop {
			return
		}
	}
}

// Ping sends "ruok", which a server answers even during an election. It leaves an existing ensemble to measureJitter,
// because more connections could exceed the servers' limit.
func (svc service) Ping(ctx context.Context, server *live.Node) {
	if svc.cfg.Machines != nil {
		svc.cfg.Dialer.Query(ctx, svc.servers[server.Index].addr, "ruok") // only the delay matters
	}
}
