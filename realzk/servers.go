package realzk

import (
	"cmp"
	"context"
	"errors"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Machines injects faults into server processes. Servers are identified by their index in Config.Servers.
type Machines interface {
	Kill(server int) error                         // terminates the process immediately
	Restart(ctx context.Context, server int) error // starts the process again with its existing data
	Pause(server int) error                        // suspends the process
	Resume(server int) error
	Cut(a, b int, cut bool) error // partitions or heals the link between two servers
	Delay(a, b int, d time.Duration) error
	Leader(ctx context.Context) (int, error) // waits until a leader is elected
}

// server is a member of the ensemble.
type server struct {
	*live.Node
	addr string
}

// electionTimeout limits the wait for a leader. An election itself usually takes less than a second, but it starts only
// after syncLimit ticks if the old leader was paused.
const electionTimeout = 30 * time.Second

// Leader returns the name of the current leader. It requires Config.Machines.
func (w *World) Leader() (string, error) {
	if w.cfg.Machines == nil {
		return "", errExternalServers
	}
	ctx, cancel := context.WithTimeout(w.rt.Ctx, electionTimeout)
	defer cancel()
	i, err := w.cfg.Machines.Leader(ctx)
	if err != nil {
		return "", err
	}
	return w.servers[i].Name, nil
}

var errExternalServers = errors.New("cannot inject faults into the servers of an existing ensemble; " +
	"target a client, or use --on ensemble:3")

// checkServerFault returns an error if a fault of a server, or of a link between servers, is not supported.
func (w *World) checkServerFault(f fault.Fault) error {
	switch {
	case w.cfg.Machines == nil:
		return errExternalServers
	case fault.RealServerOps.Supports(f.Kind):
		return nil
	case f.Kind.Needs(fault.Clocks):
		return errors.New("cannot change the clock of a real server; target a client instead")
	case f.Kind.ClientOnly():
		return errors.New("a server has no session; target a client instead")
	}
	return fault.ErrUnsupported
}

// applyServerFault performs an operation on server i or on its links to peers.
func (w *World) applyServerFault(i int, op fault.Capability, by time.Duration, peers []*live.Node) (err error) {
	w.serverFaulted = true
	w.timeoutsRestarted = time.Now()
	machines := w.cfg.Machines
	switch op {
	case fault.Kill:
		return machines.Kill(i)
	case fault.Boot:
		w.recordRestart(i)
		return machines.Restart(w.rt.Ctx, i)
	case fault.Suspend:
		return machines.Pause(i)
	case fault.Continue:
		return machines.Resume(i)
	}
	for _, peer := range peers {
		if op == fault.SetLatency {
			err = cmp.Or(err, machines.Delay(i, peer.Index, by))
		} else {
			err = cmp.Or(err, machines.Cut(i, peer.Index, op == fault.Block))
		}
	}
	return err
}

// restoreServers clears all server faults so that the next run can use the servers. They may not be ready yet when it
// returns.
func (w *World) restoreServers() error {
	machines := w.cfg.Machines
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	var errs []error
	for i := range w.servers {
		switch w.servers[i].Life {
		case trace.Crashed:
			errs = append(errs, machines.Restart(context.Background(), i))
		case trace.Paused:
			errs = append(errs, machines.Resume(i))
		}
		for peer := range i {
			l := w.servers[i].Link(w.servers[peer].Node)
			if l.Cut {
				errs = append(errs, machines.Cut(i, peer, false))
			}
			if l.Delay > 0 {
				errs = append(errs, machines.Delay(i, peer, 0))
			}
		}
	}
	return errors.Join(errs...)
}

// lacksQuorum reports whether server i cannot reach a majority of the servers, counting itself.
func (w *World) lacksQuorum(i int) bool {
	reached := 1
	for peer, s := range w.servers {
		if peer != i && w.servers[i].Reaches(s.Node) {
			reached++
		}
	}
	return 2*reached <= len(w.servers)
}

// servingServer returns i if that server is running and reaches a quorum, and otherwise the next server that does. If
// there is none, it returns i.
func (w *World) servingServer(i int) int {
	for offset := range w.servers {
		next := (i + offset) % len(w.servers)
		if w.canServe(next) {
			return next
		}
	}
	return i
}

// canServe reports whether server i is running and reaches a quorum.
func (w *World) canServe(i int) bool { return w.servers[i].Life == trace.Alive && !w.lacksQuorum(i) }
