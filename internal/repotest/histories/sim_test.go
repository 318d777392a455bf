package histories

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/scenarios"
	"lockstep/trace"
)

var (
	saveDir        = flag.String("history.save", "", "directory for the traces of all findings; by default, only failures are saved, in the temporary directory")
	scheduleFactor = flag.Int("history.times", 1, "multiplier for the number of simulated schedules")
)

// runConfig holds all parameters of a run except the seed.
type runConfig struct {
	recipe        string
	fencing       Fencing
	mix           Mix
	ignoresTokens bool // whether the register never rejects a token
	servers       int  // size of the simulated ensemble; 0 means 1
}

const (
	numProcesses = 4
	numRounds    = 20
	simTick      = 2 * time.Second
	simTimeout   = 6 * time.Second // long enough to reconnect, which takes up to 2 s
)

func (cfg runConfig) String() string {
	name := fmt.Sprintf("%s, %v", cfg.recipe, cfg.fencing)
	if cfg.ignoresTokens {
		name += ", ignoring tokens"
	}
	if cfg.servers > 1 {
		name += fmt.Sprintf(", %d servers", cfg.servers)
	}
	return name
}

func (cfg runConfig) claims(t testing.TB) Claims {
	return Claims{InOrder: cfg.findRecipe(t).InOrder, Fencing: cfg.fencing}
}

func (cfg runConfig) findRecipe(t testing.TB) *recipe.Recipe {
	r, ok := recipe.Find(cfg.recipe)
	if !ok {
		t.Fatalf("there is no recipe %q", cfg.recipe)
	}
	return r
}

func (cfg runConfig) workload(t testing.TB, seed uint64, timeout time.Duration) *Workload {
	return &Workload{Recipe: cfg.findRecipe(t), Fencing: cfg.fencing, Register: &Register{IgnoresTokens: cfg.ignoresTokens},
		Rounds: numRounds, Unit: timeout, Seed: seed}
}

func (cfg runConfig) schedule(seed uint64, timeout time.Duration) Schedule {
	return cfg.mix.Generate(rand.New(rand.NewPCG(seed, 0)), processNames(numProcesses), timeout)
}

// simulate runs a schedule in the simulator.
func (cfg runConfig) simulate(t testing.TB, seed uint64, schedule Schedule) (RunStats, *trace.Trace) {
	t.Helper()
	w := cfg.workload(t, seed, simTimeout)
	b, err := scenarios.Simulate(scenarios.Setup{
		Processes: processNames(numProcesses), Program: w.Program, Servers: max(1, cfg.servers), Locks: map[string]int{scenarios.Root: 1}, Tick: simTick,
		Timeout: simTimeout, Latency: time.Millisecond, Jitter: 3 * time.Millisecond, Seed: seed, Keep: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	o, err := Run(context.Background(), b, w, schedule)
	if err != nil {
		t.Fatal(err)
	}
	return o, b.Trace()
}

func (cfg runConfig) check(t testing.TB, tr *trace.Trace) HistoryVerdict {
	tracelaws.Assert(t, tr)
	return Check(Read(tr), cfg.claims(t))
}

// firstViolation returns the first finding that was not caused by a stale holder.
func firstViolation(v HistoryVerdict) (Violation, bool) {
	for _, f := range v.Findings {
		if !f.Stale {
			return f, true
		}
	}
	return Violation{}, false
}

// sampledShare is the number of simulated schedules for each one that make test runs.
const sampledShare = 10

// simulateMany runs a sample of many schedules. It fails at the first violation, after shrinking the schedule and saving the trace.
func (cfg runConfig) simulateMany(t *testing.T, seeds int) *Tally {
	t.Helper()
	tally := &Tally{}
	seeds *= *scheduleFactor
	for _, n := range tier.Sample(t, seeds/sampledShare, tier.Range(0, seeds-1), cfg.recipe) {
		seed := uint64(n)
		schedule := cfg.schedule(seed, simTimeout)
		o, tr := cfg.simulate(t, seed, schedule)
		v := cfg.check(t, tr)
		tally.Add(o, v)
		if !o.Finished {
			t.Logf("%v, seed %d: %s", cfg, seed, explainStuck(tr).Text)
		}
		if _, bad := firstViolation(v); bad {
			schedule = schedule.Shrink(func(shorter Schedule) bool {
				_, tr := cfg.simulate(t, seed, shorter)
				_, bad := firstViolation(cfg.check(t, tr))
				return bad
			})
			_, tr := cfg.simulate(t, seed, schedule)
			f, _ := firstViolation(cfg.check(t, tr))
			t.Fatalf("%v, seed %d: %v: %s\n%v\n%s", cfg, seed, f.Property, f.Text, schedule,
				saveFailure(cfg.newCase("sim", seed, simTick, simTimeout, schedule, f), tr))
		}
	}
	if tally.Unfinished > 0 && cfg.recipe != "persistent" { // a crashed holder blocks this recipe forever
		t.Errorf("%d runs did not finish after all faults were cleared", tally.Unfinished)
	}
	if tally.Unknown > 0 {
		t.Errorf("%d properties were not decided", tally.Unknown)
	}
	t.Logf("%v\n%v", cfg, tally)
	return tally
}

// newCase returns the Case for saving a finding.
func (cfg runConfig) newCase(backend string, seed uint64, tick, timeout time.Duration, schedule Schedule, f Violation) Case {
	return Case{Recipe: cfg.recipe, Fencing: cfg.fencing, Backend: backend, Seed: seed, Tick: tick, Timeout: timeout,
		Schedule: schedule, Finding: f}
}

// saveFailure saves the trace of a failure, and returns a message with its location.
func saveFailure(c Case, tr *trace.Trace) string {
	name, err := saveTrace(c, tr, cmp.Or(*saveDir, os.TempDir()))
	if err != nil {
		return "its trace could not be saved: " + err.Error()
	}
	return "to see it: lockstep play " + name
}

// saveTrace saves the trace of a finding in dir, and returns the file's name.
func saveTrace(c Case, tr *trace.Trace, dir string) (string, error) {
	name := fmt.Sprintf("%v-%s-%v-%s-%d.trace", c.Finding.Property, c.Recipe, c.Fencing, c.Backend, c.Seed)
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	f, err := os.Create(filepath.Join(dir, strings.ReplaceAll(name, " ", "-")))
	if err != nil {
		return "", err
	}
	return f.Name(), errors.Join(c.Save(f, tr), f.Close())
}

var safeRecipes = []string{"herd", "children", "queue"}

// If no fault can make a holder stale, holders never overlap and no increment is lost, even without fencing.
func TestHarmlessFaults(t *testing.T) {
	tier.Slow(t)
	for _, recipe := range append(safeRecipes, "persistent") {
		tally := runConfig{recipe: recipe, mix: Harmless}.simulateMany(t, 200)
		if tally.Overlaps+tally.StaleLosses > 0 {
			t.Errorf("%s: got a stale holder, want none:\n%v", recipe, tally)
		}
	}
}

// Under all faults, the locks are safe and a fenced register rejects the stale holders.
func TestAllFaultsWithFencing(t *testing.T) {
	tier.Slow(t)
	for _, recipe := range safeRecipes {
		tally := runConfig{recipe: recipe, fencing: Fenced, mix: AllFaults}.simulateMany(t, 400)
		if tally.StaleLosses > 0 {
			t.Errorf("%s: an increment was lost in spite of fencing:\n%v", recipe, tally)
		}
		if tally.Overlaps == 0 || tally.LateWrites == 0 {
			t.Errorf("%s: no stale holder was rejected:\n%v", recipe, tally)
		}
	}
}

// The locks are equally safe on three and five servers with repeated leader failures, because acknowledged writes are
// never lost.
func TestSimulatedEnsembleHistories(t *testing.T) {
	tier.Slow(t)
	for _, servers := range []int{3, 5} {
		for _, recipe := range safeRecipes {
			cfg := runConfig{recipe: recipe, fencing: Fenced, mix: AllFaults, servers: servers}
			if tally := cfg.simulateMany(t, 100); tally.StaleLosses > 0 {
				t.Errorf("%s: an increment was lost in spite of fencing:\n%v", recipe, tally)
			}
		}
	}
}

// Without fencing, the locks are still safe under all faults, but stale holders lose increments.
func TestAllFaultsWithoutFencing(t *testing.T) {
	tier.Slow(t)
	for _, recipe := range safeRecipes {
		if tally := (runConfig{recipe: recipe, mix: AllFaults}).simulateMany(t, 200); tally.StaleLosses == 0 {
			t.Errorf("%s: no increment was lost, so the check may be ineffective\n%v", recipe, tally)
		}
	}
}

// Long pauses of the holder lose increments unless both reads and writes are fenced.
func TestGCPausesNeedFencing(t *testing.T) {
	tier.Slow(t)
	lost := func(f Fencing) int {
		return runConfig{recipe: "queue", fencing: f, mix: GCPauses}.simulateMany(t, 200).StaleLosses
	}
	unfenced, writes, fenced := lost(Unfenced), lost(FencedWrites), lost(Fenced)
	if unfenced == 0 || writes == 0 || writes >= unfenced || fenced != 0 {
		t.Errorf("increments were lost in %d runs without fencing, %d with fenced writes, %d with fenced reads and writes; "+
			"want many, some, none", unfenced, writes, fenced)
	}
}

// A violation by a faulty lock or register is found, shrunk and explained.
func TestViolationsAreShrunkAndExplained(t *testing.T) {
	for _, test := range []struct {
		runConfig
		property Property
		stale    bool
		schedule int    // maximum number of faults after shrinking
		text     string // substring of the explanation
	}{
		{runConfig{recipe: "queue", mix: GCPauses}, NoLostUpdate, true, 2,
			"though its session had ended"},
		{runConfig{recipe: "queue", fencing: FencedWrites, mix: GCPauses}, NoLostUpdate, true, 2,
			"though its session had ended"},
		{runConfig{recipe: "queue", fencing: Fenced, mix: GCPauses, ignoresTokens: true}, RegisterAtomic, false, 2,
			"although it had seen"},
		{runConfig{recipe: "queue-unchecked", mix: Harmless}, MutualExclusion, false, 0,
			"had not let go and its session lived"},
		{runConfig{recipe: "queue-unchecked", mix: Harmless}, FIFOOrder, false, 0,
			"acquired with number"},
		{runConfig{recipe: "queue-unchecked", mix: Harmless}, NoLostUpdate, false, 0,
			"an increment is lost"},
	} {
		t.Run(fmt.Sprintf("%v, %v", test.runConfig, test.property), func(t *testing.T) {
			find := func(seed uint64, schedule Schedule) (Violation, bool) {
				_, tr := test.simulate(t, seed, schedule)
				for _, f := range test.check(t, tr).Findings {
					if f.Property == test.property && f.Stale == test.stale {
						return f, true
					}
				}
				return Violation{}, false
			}
			for seed := range uint64(100) {
				schedule := test.runConfig.schedule(seed, simTimeout)
				if _, found := find(seed, schedule); !found {
					continue
				}
				schedule = schedule.Shrink(func(s Schedule) bool { _, found := find(seed, s); return found })
				f, _ := find(seed, schedule)
				t.Logf("seed %d: %s\n%v", seed, f.Text, schedule)
				if len(schedule) > test.schedule {
					t.Errorf("%d faults are left, want %d", len(schedule), test.schedule)
				}
				if f.Event == 0 || !strings.Contains(f.Text, test.text) {
					t.Errorf("at event %d: %q, want %q in it", f.Event, f.Text, test.text)
				}
				return
			}
			t.Error("no violation found")
		})
	}
}

// The seed determines the trace.
func TestSameSeedSameTrace(t *testing.T) {
	cfg := runConfig{recipe: "queue", fencing: Fenced, mix: AllFaults}
	var first, second bytes.Buffer
	for _, b := range []*bytes.Buffer{&first, &second} {
		_, tr := cfg.simulate(t, 5, cfg.schedule(5, simTimeout))
		if err := trace.WriteJSON(b, tr); err != nil {
			t.Fatal(err)
		}
	}
	if !bytes.Equal(first.Bytes(), second.Bytes()) {
		t.Error("two runs with one seed differ")
	}
}

// A saved trace can be opened, and checking it yields the same violation.
func TestSavedViolationReopens(t *testing.T) {
	cfg := runConfig{recipe: "queue-unchecked", mix: Harmless}
	_, tr := cfg.simulate(t, 0, nil)
	f, bad := firstViolation(cfg.check(t, tr))
	if !bad {
		t.Fatal("no violation found")
	}
	var file bytes.Buffer
	if err := cfg.newCase("sim", 0, simTick, simTimeout, nil, f).Save(&file, tr); err != nil {
		t.Fatal(err)
	}
	r, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	if again, bad := firstViolation(cfg.check(t, r.Trace)); !bad || again != f {
		t.Errorf("found %+v, after saving and opening %+v", f, again)
	}
	if r.Plan.Lock != cfg.recipe || !strings.Contains(r.Plan.Scenario.Text, f.Text) {
		t.Errorf("the opened trace has lock %s and text:\n%s", r.Plan.Lock, r.Plan.Scenario.Text)
	}
}
