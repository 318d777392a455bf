// Package backend parses the --on flag, and starts and stops the servers that it selects.
package backend

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"lockstep/internal/connstr"
	"lockstep/internal/i18n"
	"lockstep/lock"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

var messages = i18n.Area("backend")

// Usage describes the values that Parse accepts.
const Usage = "sim (the simulator), ensemble:1, ensemble:3 or ensemble:5 (temporary real servers), " +
	"or zk://host:port[,…][/chroot] (an existing ensemble)"

// EnsembleSizes are the supported numbers of ZooKeeper servers. An even number would tolerate no additional crash.
var EnsembleSizes = []int{1, 3, 5}

// A Target is where scenarios run. A temporary ensemble starts with the first run that needs it,
// is shared with later runs, and stops in Close.
type Target struct {
	Log      func(string)        // receives progress reports and cleanup failures; may be nil
	Progress func(ready, of int) // called while an ensemble starts; may be nil

	addrs  []string // of an existing ensemble
	chroot string
	size   int  // of the temporary ensemble
	stats  bool // record the servers' own statistics

	mu       sync.Mutex // guards the fields below
	ensemble *ensemble.Ensemble
	tick     time.Duration
}

// realServers maps each service that can run on real servers to the function that opens a run.
// It is not part of the service descriptors because the WebAssembly build imports those.
var realServers = map[lock.Service]func(*Target, context.Context, scenarios.Setup) (scenarios.LiveBackend, error){
	lock.ZooKeeper: (*Target).openZooKeeper,
}

// Parse parses a value of --on. It starts no servers.
func Parse(on string) (*Target, error) {
	size, temporary := strings.CutPrefix(on, "ensemble:")
	n, err := strconv.Atoi(size)
	switch {
	case on == "sim":
		return &Target{}, nil
	case strings.HasPrefix(on, "zk://"):
		conn, err := connstr.Parse(on)
		if err != nil {
			return nil, fmt.Errorf("--on %s: %w", on, err)
		}
		return &Target{addrs: conn.Servers, chroot: conn.Resolve("/")}, nil
	case temporary && err == nil && slices.Contains(EnsembleSizes, n):
		return &Target{size: n}, nil
	}
	return nil, fmt.Errorf("--on %s: expected %s", on, Usage)
}

// Real reports whether the target uses real servers.
func (t *Target) Real() bool { return t.size > 0 || len(t.addrs) > 0 }

// Open returns the backend for one run. The caller must close it.
func (t *Target) Open(ctx context.Context, s scenarios.Setup) (scenarios.Backend, error) {
	if !t.Real() {
		return scenarios.Simulate(s, false)
	}
	return t.openReal(ctx, s)
}

func (t *Target) openReal(ctx context.Context, s scenarios.Setup) (scenarios.LiveBackend, error) {
	if err := s.OnlySimulated(); err != nil {
		return nil, fmt.Errorf("this scenario requires --on sim: %w", err)
	}
	return realServers[s.On](t, ctx, s)
}

// Follow starts a run on real servers that can be viewed while it proceeds. The caller must call stop.
func (t *Target) Follow(ctx context.Context, p *scenarios.Plan, seed uint64) (run *scenarios.Live, stop func(), err error) {
	t.stats = true
	b, err := t.openReal(ctx, p.Setup(seed, true))
	if err != nil {
		return nil, nil, cmp.Or(ctx.Err(), err)
	}
	if err := scenarios.Feasible(p, b); err != nil {
		b.Close()
		return nil, nil, err
	}
	run = scenarios.Follow(ctx, p, b, seed)
	return run, func() { run.Stop(); b.Close() }, nil
}

// Close stops the temporary ensemble and removes its files. It logs any failure.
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

// unavailable wraps a non-nil error in an UnavailableError, unless ctx has ended.
func unavailable(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	return cmp.Or[error](ctx.Err(), UnavailableError{err})
}
