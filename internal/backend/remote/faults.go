package remote

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/realzk/ensemble"
	"lockstep/trace/fault"
)

var messages = i18n.Area("server")

// controller is the subset of the methods of ensemble.Ensemble that an Owner uses.
type controller interface {
	Addrs() []string
	Dir() string
	Kill(int) error
	Pause(int) error
	Resume(int) error
	Restart(context.Context, int) error
	Cut(a, b int, cut bool) error
	Delay(a, b int, d time.Duration) error
	Cuts() [][2]int
	Leader(context.Context) (int, error)
	Status(context.Context) []ensemble.Status
}

// capabilities is the set of operations that the servers of an ensemble support.
const capabilities = fault.Machines | fault.Links

// faultTimeout limits the handling of a fault, including the wait for a restarted server to serve clients.
const faultTimeout = 20 * time.Second

const (
	allTargets     = "all"    // fault target that selects every client and, in "heal all", every server link
	standaloneName = "server" // name of a standalone server
)

// applyFault injects or clears a fault of the servers or the links between them, and returns a description of the
// result. If forClients is true, the caller must apply the fault to the clients. "heal all" affects both: applyFault
// heals the links between servers, and also sets forClients.
func applyFault(ctx context.Context, e controller, f fault.Fault) (result string, forClients bool, err error) {
	if f.Node == standaloneName && len(e.Addrs()) == 1 {
		f.Node = string(Numbered(1))
	}
	s, err := ParseServer(f.Node)
	switch {
	case f.Kind == fault.Heal && f.Node == allTargets:
		result, err = healServers(e)
		return result, true, err
	case err != nil && !f.Kind.OnMachine():
		return "", true, nil
	case err != nil:
		return "", false, fmt.Errorf("%v: %w", f.Kind, err)
	case f.Kind.IsRecovery() && f.Kind.OnMachine() && s.number() == 0:
		return "", false, fmt.Errorf("%v: a stopped server has no role; specify it by number, as in 2 or zk2", f)
	}
	i, err := resolveServer(ctx, e, s)
	if err != nil {
		return "", false, err
	}
	if !capabilities.Supports(f.Kind) {
		return "", false, fmt.Errorf("%v: unsupported server fault; expected crash, restart, pause, resume, cut, heal or delay", f)
	}
	var results []string
	err = f.Kind.Apply(func(op fault.Capability) error {
		result, err := perform(ctx, e, op, f, displayName(s, i), i)
		results = append(results, result)
		return err
	})
	return strings.Join(results, "\n"), false, err
}

// healServers restores every link between the servers. Its result names the links that were cut, and is "" if none was.
func healServers(e controller) (result string, err error) {
	var lines []string
	for _, link := range e.Cuts() {
		lines = append(lines, messages.English().T("done.heal.link", "server", Numbered(link[0]+1), "peer", Numbered(link[1]+1)))
	}
	for a := range e.Addrs() {
		for b := range a {
			err = errors.Join(err, e.Cut(b, a, false))
		}
	}
	return strings.Join(lines, "\n"), err
}

// perform carries out one operation of a fault on server i, and returns a description of the result.
func perform(ctx context.Context, e controller, op fault.Capability, f fault.Fault, name string, i int) (result string, err error) {
	switch op {
	case fault.Block, fault.Unblock, fault.SetLatency:
		result, err = applyLinkFault(ctx, e, op, f, name, i)
	case fault.Kill:
		result, err = name+" was killed", e.Kill(i)
	case fault.Suspend:
		result, err = name+" is paused: its connections stay open, but it does not respond", e.Pause(i)
	case fault.Continue:
		if err = e.Resume(i); err == nil {
			result = name + " has resumed and " + awaitServing(ctx, e, i)
		}
	case fault.Boot:
		if err = e.Restart(ctx, i); err == nil {
			result = name + " has restarted and " + awaitServing(ctx, e, i)
		}
	}
	return result, err
}

// resolveServer returns the index of the server that s selects by number or by role. For the leader, it waits for an
// election to finish.
func resolveServer(ctx context.Context, e controller, s Server) (int, error) {
	const timeout = 10 * time.Second // longer than an election takes
	switch s {
	case Leader:
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		return e.Leader(ctx)
	case Follower:
		for i, status := range e.Status(ctx) {
			if status.Mode == "follower" {
				return i, nil
			}
		}
		return 0, fmt.Errorf("the ensemble currently has no follower")
	}
	n, all := s.number(), len(e.Addrs())
	if n < 1 || n > all {
		expected := "zk1, the only server"
		if all > 1 {
			expected = fmt.Sprintf("zk1 to zk%d", all)
		}
		return 0, fmt.Errorf("unknown server %s; expected %s", s, expected)
	}
	return n - 1, nil
}

// displayName returns the name of server i for a message. It adds the role if s selected the server by role.
func displayName(s Server, i int) string {
	if name := Numbered(i + 1); name != s {
		return fmt.Sprintf("%s, the %s,", name, s)
	}
	return string(s)
}

// awaitServing waits until server i serves clients, stops running or ctx ends, and returns a phrase that describes the
// outcome.
func awaitServing(ctx context.Context, e controller, i int) string {
	for {
		s := e.Status(ctx)[i]
		if s.Mode != "" {
			return "serves as " + s.Mode
		}
		if s.State != ensemble.Running {
			return "is " + s.State.String()
		}
		select {
		case <-ctx.Done():
			return "is not serving requests, because the ensemble has no quorum"
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// applyLinkFault performs an operation on the link from server i to f.Peer, or on all its links if f.Peer is empty.
func applyLinkFault(ctx context.Context, e controller, op fault.Capability, f fault.Fault, name string, i int) (string, error) {
	if len(e.Addrs()) == 1 {
		return "", fmt.Errorf("%v: a standalone server has no links to other servers", f)
	}
	peer, peerName := -1, ""
	if f.Peer != "" {
		s, err := ParseServer(f.Peer)
		if err == nil {
			peer, err = resolveServer(ctx, e, s)
		}
		if err != nil {
			return "", fmt.Errorf("%v: %w", f, err)
		}
		if peer == i {
			return "", fmt.Errorf("%v: specify two different servers", f)
		}
		peerName = displayName(s, peer)
	}
	for other := range e.Addrs() {
		if other == i || peer >= 0 && other != peer {
			continue
		}
		var err error
		if op == fault.SetLatency {
			err = e.Delay(i, other, f.By)
		} else {
			err = e.Cut(i, other, op == fault.Block)
		}
		if err != nil {
			return "", err
		}
	}
	what := "restored"
	switch op {
	case fault.SetLatency:
		what = "delayed by " + fault.Duration(f.By)
	case fault.Block:
		what = "cut"
	}
	if peer < 0 {
		return fmt.Sprintf("the links from %s to the other servers are %s", name, what), nil
	}
	return fmt.Sprintf("the link between %s and %s is %s", name, peerName, what), nil
}
