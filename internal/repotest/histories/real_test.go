package histories

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/trace"
)

var (
	numSchedules = flag.Int("history.schedules", leaderFaultPeriod, "number of schedules to run on a real ensemble")
	firstSeed    = flag.Uint64("history.seed", 1, "seed of the first schedule; 0 picks and logs a random one")
)

const (
	realServers = 3
	realTick    = 200 * time.Millisecond
	realTimeout = time.Second
	// maxParallelRuns limits concurrent runs, which spend most of their time waiting.
	maxParallelRuns = 10
	// leaderFaultPeriod is the number of schedules for each one that includes leader faults. Runs with leader faults
	// need exclusive use of the ensemble.
	leaderFaultPeriod = 5
	// pauseSchedules is the number of unfenced schedules with holder pauses. At least one must lose an increment.
	pauseSchedules = 6
)

// TestRealEnsembleHistories runs random schedules on a real ensemble. No safe recipe may cause a violation, and without fencing, pauses
// must lose an increment.
func TestRealEnsembleHistories(t *testing.T) {
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: realServers, TickTime: realTick})
	r := realRun{T: t, ensemble: e, dir: cmp.Or(*saveDir, t.TempDir())}
	seed := *firstSeed
	if seed == 0 {
		seed = rand.Uint64N(1e9)
	}
	t.Logf("seed %d", seed)
	var exclusive, shared []func()
	for i := range uint64(*numSchedules) {
		cfg := runConfig{recipe: safeRecipes[i%uint64(len(safeRecipes))], fencing: Fenced, mix: ClientFaults}
		if i%leaderFaultPeriod == leaderFaultPeriod-1 {
			cfg.mix = AllFaults
			exclusive = append(exclusive, func() { r.runSchedule(cfg, seed+i, e) })
		} else {
			shared = append(shared, func() { r.runSchedule(cfg, seed+i, nil) })
		}
	}
	for i := range uint64(pauseSchedules) {
		cfg := runConfig{recipe: safeRecipes[i%uint64(len(safeRecipes))], mix: GCPauses}
		shared = append(shared, func() { r.runSchedule(cfg, seed+i, nil) })
	}
	runParallel(shared)
	for _, f := range exclusive {
		f()
	}
	t.Logf("fenced, in %v of runs:\n%v", r.elapsed.Round(time.Second), &r.fenced)
	t.Logf("pauses, unfenced:\n%v", &r.unfenced)
	if r.fenced.StaleLosses > 0 {
		t.Error("an increment was lost in spite of fencing")
	}
	if r.unfenced.StaleLosses == 0 {
		t.Error("pauses without fencing lost no increment, so the check may be ineffective")
	}
	if n := r.fenced.Unknown + r.unfenced.Unknown; n > 0 {
		t.Errorf("%d properties were not decided", n)
	}
}

// runParallel calls the functions, at most maxParallelRuns at a time, and waits for them.
func runParallel(fns []func()) {
	var wg sync.WaitGroup
	sem := make(chan struct{}, maxParallelRuns)
	for _, f := range fns {
		sem <- struct{}{}
		wg.Go(func() {
			defer func() { <-sem }()
			f()
		})
	}
	wg.Wait()
}

type realRun struct {
	*testing.T
	ensemble *ensemble.Ensemble
	dir      string // directory for the traces of findings

	mu               sync.Mutex
	fenced, unfenced Tally
	elapsed          time.Duration
}

// runSchedule runs and checks one schedule. Server faults are possible only if machines is not nil.
func (r *realRun) runSchedule(cfg runConfig, seed uint64, machines realzk.Machines) {
	start := time.Now()
	name := fmt.Sprintf("%v, seed %d", cfg, seed)
	schedule := cfg.schedule(seed, realTimeout)
	o, tr, err := cfg.runOnServers(r.T, seed, schedule, r.ensemble, machines)
	if err != nil {
		r.Errorf("%s: %v\n%v", name, err, schedule)
		return
	}
	v := cfg.check(r.T, tr)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.elapsed += time.Since(start)
	if cfg.fencing == Fenced {
		r.fenced.Add(o, v)
	} else {
		r.unfenced.Add(o, v)
	}
	for _, f := range v.Findings {
		switch {
		case !f.Stale:
			r.Errorf("%s: %v: %s\n%v\n%s", name, f.Property, f.Text, schedule,
				saveFailure(cfg.newCase("zk", seed, realTick, realTimeout, schedule, f), tr))
		default:
			r.saveStaleFinding(cfg, cfg.newCase("zk", seed, realTick, realTimeout, schedule, f), tr)
		}
	}
	if !o.Finished {
		stuck := explainStuck(tr)
		r.Logf("%s: %v: %s\n%v\n%s", name, stuck.Property, stuck.Text, schedule,
			saveFailure(cfg.newCase("zk", seed, realTick, realTimeout, schedule, stuck), tr))
	}
}

// saveStaleFinding saves the trace of an update lost by a stale holder, which is expected and not a failure. It checks
// that the saved file yields the same finding.
func (r *realRun) saveStaleFinding(cfg runConfig, c Case, tr *trace.Trace) {
	name, err := saveTrace(c, tr, r.dir)
	if err != nil {
		r.Error(err)
		return
	}
	r.Logf("%v, seed %d: %v: %s\nto see it: lockstep play %s", cfg, c.Seed, c.Finding.Property, c.Finding.Text, name)
	file, err := os.Open(name)
	if err != nil {
		r.Error(err)
		return
	}
	defer file.Close()
	reopened, err := scenarios.OpenTrace(file)
	if err != nil {
		r.Errorf("%s: %v", name, err)
	} else if v := cfg.check(r.T, reopened.Trace); !slices.Contains(v.Findings, c.Finding) {
		r.Errorf("%s shows %v, want %v", name, v.Findings, c.Finding)
	}
}

// runOnServers runs a schedule on a real ensemble.
func (cfg runConfig) runOnServers(t *testing.T, seed uint64, schedule Schedule, e *ensemble.Ensemble,
	machines realzk.Machines) (o RunStats, tr *trace.Trace, err error) {
	ctx := t.Context()
	if machines != nil {
		readyCtx, cancel := context.WithTimeout(ctx, 5*time.Minute)
		defer cancel()
		if err := e.AwaitReady(readyCtx); err != nil {
			return o, nil, err
		}
	}
	w := cfg.workload(t, seed, realTimeout)
	b, err := realzk.New(ctx, realzk.Config{
		Servers: e.Addrs(), Processes: processNames(numProcesses), Program: func(p *realzk.Process) { w.Program(p) },
		Locks: map[string]int{scenarios.Root: 1}, Tick: realTick, Timeout: realTimeout, Keep: true, Machines: machines,
	})
	if err != nil {
		return o, nil, err
	}
	o, err = Run(ctx, b, w, schedule)
	if closeErr := b.Close(); err == nil {
		err = closeErr
	}
	return o, b.Trace(), err
}
