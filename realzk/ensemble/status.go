package ensemble

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"lockstep/internal/zookeeper/fourletter"
)

// State is the state of a server's process.
type State int

const (
	Running State = iota
	Paused        // suspended by Pause
	Killed        // terminated by Kill or Stop
	Ended         // exited unexpectedly; its log has the reason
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

// Alive reports whether the process is running or paused.
func (s State) Alive() bool { return s == Running || s == Paused }

// Status describes one server.
type Status struct {
	Addr  string
	State State
	PID   int // ID of the most recent process, which may have exited
	// These fields are set only if the server is serving requests. Mode is "leader", "follower" or "standalone". Zxid
	// is the last transaction that the server has seen. Connections counts its client connections. Sessions counts the
	// ensemble's sessions, or is -1 if the server does not report them.
	Mode        string
	Zxid        uint64
	Connections int
	Sessions    int
	// Err is the reason why a running server is not serving, for example because it is starting or has no quorum.
	Err error
}

// Status queries all running servers concurrently and returns the status of every server. Each command to a server
// times out after half a second.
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
	reply, err := s.querySrvr(ctx)
	if err != nil {
		status.Err = err
		return status
	}
	status.Mode, status.Zxid, status.Connections = reply.mode, reply.zxid, reply.connections
	status.Sessions = s.sessionCount(ctx)
	return status
}

// sessionCount returns the number of sessions in the ensemble according to the server's "mntr" command, or -1 if that
// is unavailable, as it is before ZooKeeper 3.6.
func (s *server) sessionCount(ctx context.Context) int {
	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()
	answer, err := fourletter.Query(ctx, s.addr, "mntr")
	if err != nil {
		return -1
	}
	n, err := strconv.Atoi(fourletter.Monitor(answer)["zk_global_sessions"])
	if err != nil {
		return -1
	}
	return n
}

// Leader returns the index of the leader, or of the standalone server. It polls until a server reports that role, ctx
// ends, or unexpected exits have made a quorum impossible. A leader that has lost its followers may keep its role for a
// few ticks; if there are two, Leader returns the one elected last.
func (e *Ensemble) Leader(ctx context.Context) (int, error) {
	for {
		all := e.Status(ctx)
		if i, _ := findLeader(all); i >= 0 {
			return i, nil
		}
		if err := e.checkQuorumPossible(all); err != nil {
			return 0, err
		}
		if err := waitPollInterval(ctx); err != nil {
			return 0, fmt.Errorf("ensemble: no leader: %w%s", err, describeStatuses(all))
		}
	}
}

// checkQuorumPossible returns an error if a server has exited unexpectedly and the remaining ones cannot form a quorum.
func (e *Ensemble) checkQuorumPossible(all []Status) error {
	alive, ended := 0, -1
	for i, s := range all {
		if s.State.Alive() {
			alive++
		}
		if s.State == Ended {
			ended = i
		}
	}
	if ended < 0 || 2*alive > len(all) {
		return nil
	}
	return fmt.Errorf("ensemble: no leader: %w", e.servers[ended].exitError())
}

// findLeader returns the index of the most recently elected leader, or -1, and the number of servers that claim to be
// the leader. It compares zxids, whose high bits are the epoch.
func findLeader(all []Status) (found, claims int) {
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

// AwaitReady waits until all running servers serve clients and exactly one is the leader. A leader that was paused or
// partitioned needs a moment to notice that it has been replaced. AwaitReady returns an error if ctx ends or a server
// has exited unexpectedly.
func (e *Ensemble) AwaitReady(ctx context.Context) error {
	for {
		all := e.Status(ctx)
		_, leaders := findLeader(all)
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
		if err := waitPollInterval(ctx); err != nil {
			return fmt.Errorf("ensemble: not ready: %w%s", err, describeStatuses(all))
		}
	}
}

// waitPollInterval sleeps for pollInterval. If ctx ends first, it returns the cause.
func waitPollInterval(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(pollInterval):
		return nil
	}
}

// describeStatuses summarizes the status of each server for an error message.
func describeStatuses(all []Status) string {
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

// srvrReply holds the relevant fields of a reply to the "srvr" command.
type srvrReply struct {
	mode        string // "leader", "follower" or "standalone"
	zxid        uint64
	connections int // number of client connections, excluding the one that sent the command
}

// parseSrvr parses a reply to the "srvr" command, which consists of lines such as "Mode: leader". It returns an error
// if the reply is malformed or shows that the server is not serving requests.
func parseSrvr(answer string) (srvrReply, error) {
	fields := map[string]string{}
	for line := range strings.Lines(answer) {
		if name, value, ok := strings.Cut(strings.TrimRight(line, "\r\n"), ": "); ok {
			fields[name] = value
		}
	}
	mode := fields["Mode"]
	if mode == "" {
		return srvrReply{}, fmt.Errorf("not serving requests: srvr returned %.200q", strings.TrimSpace(answer))
	}
	zxid, err := strconv.ParseUint(fields["Zxid"], 0, 64)
	if err != nil {
		return srvrReply{}, fmt.Errorf("srvr returned Zxid: %.200q; expected a number such as 0x100000002", fields["Zxid"])
	}
	connections, err := strconv.Atoi(fields["Connections"])
	if err != nil || connections < 0 {
		return srvrReply{}, fmt.Errorf("srvr returned Connections: %.200q; expected a number", fields["Connections"])
	}
	return srvrReply{mode, zxid, max(0, connections-1)}, nil
}
