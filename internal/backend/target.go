// Package backend parses the --on flag, and starts and stops the servers that it selects.
package backend

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/supervise"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/trace"
)

var messages = i18n.Area("backend")

// Usage describes the values that Parse accepts.
const Usage = "sim (the simulator), " + RealUsage

// RealUsage is like [Usage], but describes only real servers.
const RealUsage = "real (temporary ZooKeeper or Redis servers, as the scenario needs), " +
	"ensemble:1, ensemble:3 or ensemble:5 (temporary ZooKeeper servers), or zk://host:port[,…][/chroot] (an existing ensemble)"

// EnsembleSizes lists the supported numbers of ZooKeeper servers. They are odd, because an even number tolerates no
// more crashes than the odd number below it.
var EnsembleSizes = []int{1, 3, 5}

// OnTrace receives the trace of every run on real servers, for tests that check it. The trace is complete once the run has
// been closed. OnTrace may be called concurrently, and must not be replaced while a run starts.
var OnTrace = func(*scenarios.Plan, *trace.Trace) {}

// A Target selects the backend on which scenarios run. The zero value is the simulator. A temporary ensemble starts
// with the first run that needs it, is shared with later runs, and stops in Close.
type Target struct {
	Log      func(string) // receives progress reports, warnings and cleanup failures; may be nil
	Progress func(string) // receives frequent updates while an ensemble starts; may be nil

	// SkipMissing makes CheckPlan reject a plan if its service is not installed, so that the plan is skipped instead of
	// failing with an UnavailableError. It does not apply to ZooKeeper.
	SkipMissing bool

	// Dialer holds the credentials and TLS settings for an existing ensemble. It may be nil.
	Dialer *zkclient.Dialer

	auto   bool     // start the servers that each scenario needs
	addrs  []string // addresses of an existing ensemble
	chroot string
	size   int // requested size of the temporary ensemble, or 0

	logged sync.Map // the texts that logOnce has logged

	mu       sync.Mutex // guards the fields below
	ensemble *ensemble.Ensemble
	shape    ensembleShape
	versions []string // of the ensemble; asked for at its start, because a run may crash or pause its servers
}

// Parse parses a value of --on. It starts no servers.
func Parse(on string) (*Target, error) {
	size, temporary := strings.CutPrefix(on, "ensemble:")
	n, err := strconv.Atoi(size)
	switch {
	case on == "sim":
		return &Target{}, nil
	case on == "real":
		return &Target{auto: true}, nil
	case strings.HasPrefix(on, "zk://"), !temporary && isAddress(on):
		conn, err := zkclient.ParseTarget(on)
		if err != nil {
			return nil, fmt.Errorf("--on %s: %w", zkclient.Redact(on), err)
		}
		return &Target{addrs: conn.Servers, chroot: conn.Resolve("/")}, nil
	case temporary && err == nil && slices.Contains(EnsembleSizes, n):
		return &Target{size: n}, nil
	}
	return nil, fmt.Errorf("--on %s: expected %s", zkclient.Redact(on), Usage)
}

// explicitPort matches a server's port. A single digit is more likely a number of servers, as in "real:3".
var explicitPort = regexp.MustCompile(`:\d\d`)

// isAddress reports whether a value without a scheme is clearly a connection string. A host name alone is not, because it may
// be a misspelled keyword.
func isAddress(on string) bool {
	conn, err := zkclient.ParseTarget(on)
	if err != nil {
		return false
	}
	host, _, _ := net.SplitHostPort(conn.Servers[0]) // Parse has validated it
	return explicitPort.MatchString(on) || host == "localhost" || net.ParseIP(host) != nil
}

// Real reports whether the target uses real servers.
func (t *Target) Real() bool { return t.auto || t.size > 0 || t.Existing() }

// Existing reports whether the target is an existing ensemble.
func (t *Target) Existing() bool { return len(t.addrs) > 0 }

// CheckSystem returns an UnavailableError if the target needs local servers, and this system cannot run them.
func (t *Target) CheckSystem() error {
	if !t.Real() || t.Existing() {
		return nil
	}
	return CheckLocalServers()
}

// CheckLocalServers returns an UnavailableError, which names the alternatives, if this system cannot run local servers.
func CheckLocalServers() error {
	if err := supervise.CheckServers(); err != nil {
		return UnavailableError{err}
	}
	return nil
}

// AllowsAnyService reports whether the target accepts services other than ZooKeeper, as "sim" and "real" do.
func (t *Target) AllowsAnyService() bool { return t.auto || !t.Real() }

// Open returns the backend for one run of p, whose setup is s. The caller must close it.
func (t *Target) Open(ctx context.Context, p *scenarios.Plan, s scenarios.Setup) (scenarios.Backend, error) {
	if !t.Real() {
		return scenarios.Simulate(s)
	}
	return t.openReal(ctx, p, s)
}

// Follow starts a run on real servers that can be viewed while it proceeds. The caller must call stop.
func (t *Target) Follow(ctx context.Context, p *scenarios.Plan, seed uint64) (run *scenarios.BackgroundRun, stop func(), err error) {
	b, err := t.openWith(ctx, p, p.Setup(seed, true), runOptions{pollStats: true})
	if err != nil {
		return nil, nil, cmp.Or(ctx.Err(), err)
	}
	if err := scenarios.CheckFeasible(p, b); err != nil {
		b.Close()
		return nil, nil, err
	}
	run = scenarios.RunInBackground(ctx, p, b, seed)
	return run, func() { run.Stop(); b.Close() }, nil
}

// Close stops the temporary ensemble, if there is one, and removes its files. It logs any failure.
func (t *Target) Close() {
	if t.ensemble != nil {
		if err := t.ensemble.Stop(); err != nil {
			t.logf("%v", err)
		}
		t.ensemble = nil
	}
}

func (t *Target) logf(format string, args ...any) {
	if t.Log != nil {
		t.Log(fmt.Sprintf(format, args...))
	}
}

// UnavailableError reports that real servers are not installed, did not start or cannot be reached.
type UnavailableError struct{ error }

func (e UnavailableError) Unwrap() error { return e.error }

// Unavailable wraps a non-nil error in an UnavailableError. If ctx has ended, it returns the context's error instead.
func Unavailable(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	return cmp.Or[error](ctx.Err(), UnavailableError{err})
}
