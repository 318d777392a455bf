package ensemble

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"lockstep/zk/fourletter"
)

// State is what has become of a server's process.
type State int

const (
	Running State = iota
	Paused        // suspended by Pause
	Killed        // ended by Kill or Stop
	Ended         // ended by itself: its log says why
)

func (s State) String() string {
	switch s {
	case Running:
		return "running"
	case Paused:
		return "paused"
	case Killed:
		return "killed"
	}
	return "ended by itself"
}

// Lives tells whether there is a process.
func (s State) Lives() bool { return s == Running || s == Paused }

// Status is how one server is.
type Status struct {
	Addr  string
	State State
	PID   int // of its newest process, which may have ended
	// What a server that serves says of itself: "leader", "follower" or "standalone", the
	// last write it has seen, the connections of clients, and the sessions that the
	// ensemble knows, -1 if it does not tell.
	Mode        string
	Zxid        uint64
	Connections int
	Sessions    int
	// Err is why a running server does not serve: it starts, or has no quorum.
	Err error
}

// Status asks all running servers how they are. It takes half a second at most for those
// that do not answer, or a few.
func (e *Ensemble) Status(ctx context.Context) []Status {
	all := make([]Status, len(e.servers))
	var wg sync.WaitGroup
	for i, s := range e.servers {
		wg.Go(func() { all[i] = s.status(ctx) })
	}
	wg.Wait()
	return all
}

func (s *server) status(ctx context.Context) Status {
	state, proc := s.state()
	status := Status{Addr: s.addr, State: state}
	if proc != nil {
		status.PID = proc.PID()
	}
	if state != Running {
		return status
	}
	says, err := s.ask(ctx)
	if err != nil {
		status.Err = err
		return status
	}
	status.Mode, status.Zxid, status.Connections = says.mode, says.zxid, says.connections
	status.Sessions = s.sessions(ctx)
	return status
}

// sessions gives how many sessions a server knows, -1 if it does not tell: servers older
// than 3.6 never do.
func (s *server) sessions(ctx context.Context) int {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	answer, err := fourletter.Ask(ctx, s.addr, "mntr")
	if err != nil {
		return -1
	}
	n, err := strconv.Atoi(fourletter.Monitor(answer)["zk_global_sessions"])
	if err != nil {
		return -1
	}
	return n
}

// Leader finds out who leads: the leader of a quorum, or the only server. It asks until
// somebody says so or ctx ends, or too many servers have ended by themselves. A leader that has lost its followers may take itself for
// one for some ticks more; of two, the one elected last counts.
func (e *Ensemble) Leader(ctx context.Context) (int, error) {
	for {
		all := e.Status(ctx)
		if i, _ := leader(all); i >= 0 {
			return i, nil
		}
		if err := e.beyondHelp(all); err != nil {
			return 0, err
		}
		if err := pauseBeforeAsking(ctx); err != nil {
			return 0, fmt.Errorf("ensemble: no leader: %w%s", err, describe(all))
		}
	}
}

// beyondHelp says why no majority will come about unless somebody starts a server again that has ended by itself.
func (e *Ensemble) beyondHelp(all []Status) error {
	living, ended := 0, -1
	for i, s := range all {
		if s.State.Lives() {
			living++
		}
		if s.State == Ended {
			ended = i
		}
	}
	if ended < 0 || 2*living > len(all) {
		return nil
	}
	return fmt.Errorf("ensemble: no leader: %w", e.servers[ended].exitError())
}

// leader is the index of the one that leads, -1 if there is none, and how many take
// themselves for it. Zxids begin with the number of the election.
func leader(all []Status) (found, claims int) {
	found = -1
	for i, s := range all {
		if s.Mode != "leader" && s.Mode != "standalone" {
			continue
		}
		claims++
		if found < 0 || s.Zxid > all[found].Zxid {
			found = i
		}
	}
	return found, claims
}

// AwaitReady returns when all servers that run serve clients, and just one of them leads:
// a leader that was paused or cut off needs a moment to see that it was replaced. It gives
// an error when ctx ends or if a server has ended by itself.
func (e *Ensemble) AwaitReady(ctx context.Context) error {
	for {
		all := e.Status(ctx)
		_, leaders := leader(all)
		ready := leaders == 1
		for i, s := range all {
			if s.State == Ended {
				return fmt.Errorf("ensemble: %w", e.servers[i].exitError())
			}
			ready = ready && s.Err == nil
		}
		if ready {
			return nil
		}
		if err := pauseBeforeAsking(ctx); err != nil {
			return fmt.Errorf("ensemble: not ready: %w%s", err, describe(all))
		}
	}
}

// pauseBeforeAsking waits a moment. It gives the cause if ctx ends.
func pauseBeforeAsking(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(askEvery):
		return nil
	}
}

// describe says in short how each server is, for errors.
func describe(all []Status) string {
	var b strings.Builder
	for i, s := range all {
		fmt.Fprintf(&b, "; server %d is %v", i+1, s.State)
		if s.Mode != "" {
			fmt.Fprintf(&b, ", %s", s.Mode)
		}
		if s.Err != nil {
			fmt.Fprintf(&b, ", %v", s.Err)
		}
	}
	return b.String()
}
