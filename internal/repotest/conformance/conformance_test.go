package conformance

import (
	"context"
	"flag"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

var (
	operations = flag.Int("conformance.operations", 500, "steps of each sequence")
	shrinkTime = flag.Duration("conformance.shrinktime", 2*time.Minute, "how long to look for a shorter sequence")
)

// Defaults for an ordinary test run. "make long SUITE=conformance" overrides them.
const (
	defaultSequences = 50
	sampledSequences = 10 // unless LOCKSTEP_SAMPLE is "all"
	defaultSeed      = "1"
)

// TestConformance runs random steps on a real server and on the fake, and compares the responses.
func TestConformance(t *testing.T) {
	tier.Slow(t)
	l := newLauncher(t, fastJVMOptions)
	seed := setFlags(t)
	steps := stepGenerator(l.version)
	var sequences, requests uint64
	var failedRun *retryingRun // the first run that failed
	var err error
	t.Cleanup(func() {
		if failedRun != nil {
			t.Logf("The servers disagree after a part of these steps:\n%s", l.minimize(failedRun))
			replaySeed := seed + sequences*(sequences-1)/2 // rapid advances its seed by the iteration number each time
			t.Logf("To see it again: make long SUITE=conformance SEED=%d SEQUENCES=1 OPERATIONS=%d", replaySeed, *operations)
		}
		if !t.Failed() {
			t.Logf("ZooKeeper %s, seed %d: %d sequences of %d steps, %d requests, and no difference",
				l.version.Release(), seed, sequences, *operations, requests)
		}
	})
	rapid.Check(t, func(t *rapid.T) {
		if failedRun == nil {
			sequences++
			run := l.startRun()
			for i := 0; i < *operations && err == nil; i++ {
				err = run.apply(steps.Draw(t, "step").testStep)
			}
			requests += uint64(run.requestCount())
			l.finishRun(run, err)
			if err != nil {
				failedRun = run
			}
		}
		if err != nil { // fail immediately when rapid replays the failure
			t.Fatal(err)
		}
	})
}

// minimize shrinks a failed run within the time limit and returns the table of the shortest failing sequence. If the
// failure does not recur, it returns the original table.
func (l *launcher) minimize(run *retryingRun) string {
	text := "(the failure did not recur on replay)\n" + run.formatTable()
	fails := func(steps []testStep) bool {
		run := l.startRun()
		var err error
		for i := 0; i < len(steps) && err == nil; i++ {
			err = run.apply(steps[i])
		}
		l.finishRun(run, err)
		if err != nil {
			text = run.formatTable()
		}
		return err != nil
	}
	deadline := time.Now().Add(*shrinkTime)
	shrinkSteps(run.appliedSteps(), fails, func() bool { return time.Now().After(deadline) })
	return text
}

// setFlags sets defaults for the rapid flags that were not given, and returns the seed. It replaces the seed 0 with a
// random one, so that the seed can be reported.
func setFlags(t *testing.T) uint64 {
	chosen := map[string]bool{}
	flag.Visit(func(f *flag.Flag) { chosen[f.Name] = true })
	set := func(name, value string) {
		old := flag.Lookup(name).Value.String()
		if err := flag.Set(name, value); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { flag.Set(name, old) })
	}
	if !chosen["rapid.checks"] {
		sequences := tier.Sample(t, sampledSequences, tier.Range(1, defaultSequences), "sequences")
		set("rapid.checks", strconv.Itoa(len(sequences)))
	}
	if !chosen["rapid.seed"] {
		set("rapid.seed", defaultSeed)
	}
	set("rapid.nofailfile", "true") // the seed is enough to reproduce a failure
	set("rapid.shrinktime", "0s")   // rapid would start with the first step's details; shrinkSteps is used instead
	if flag.Lookup("rapid.seed").Value.String() == "0" {
		set("rapid.seed", strconv.FormatUint(rand.Uint64(), 10))
	}
	seed, err := strconv.ParseUint(flag.Lookup("rapid.seed").Value.String(), 0, 64)
	if err != nil {
		t.Fatal(err)
	}
	return seed
}

// printableStep wraps a step so that rapid prints it readably.
type printableStep struct{ testStep }

func (p printableStep) GoString() string { return strings.ReplaceAll(p.String(), rootPath, "~") }

func stepGenerator(version zk.Version) *rapid.Generator[printableStep] {
	return rapid.Custom(func(t *rapid.T) printableStep { return printableStep{randomStep(rapidSource{t}, version)} })
}

// rapidSource adapts rapid to zkgen.Source.
type rapidSource struct{ t *rapid.T }

// IntN returns a number in [0, n). For small n it keeps rapid's bias toward small values. For large n it draws
// individual bits, so that rare cases do not become even rarer.
func (s rapidSource) IntN(n int) int {
	if n <= 16 {
		return rapid.IntRange(0, n-1).Draw(s.t, "")
	}
	const bits = 16
	v := 0
	for range bits {
		v *= 2
		if rapid.Bool().Draw(s.t, "") {
			v++
		}
	}
	return v * n >> bits
}

// A launcher provides a real server for runs, and replaces it if it fails.
type launcher struct {
	t       *testing.T
	server  *ensemble.Ensemble
	version zk.Version // as the server reports it
	real    *target
}

// fastJVMOptions disables fsync, because the server's disk is never read, and prevents container sweeps during a
// sequence.
const fastJVMOptions = "-Dzookeeper.forceSync=no -Dznode.container.checkIntervalMs=86400000"

func newLauncher(t *testing.T, javaOptions string) *launcher {
	t.Helper()
	testserver.NeedZooKeeper(t)
	t.Setenv("JAVA_TOOL_OPTIONS", os.Getenv("JAVA_TOOL_OPTIONS")+" "+javaOptions)
	l := &launcher{t: t}
	t.Cleanup(l.stop)
	l.launch()
	l.version = serverversion.ZooKeeperOnItsJava(t, l.server.Addrs()[0])
	return l
}

func (l *launcher) launch() {
	l.t.Helper()
	var err error
	// The test's context is already canceled when a sequence is shrunk.
	if l.server, err = ensemble.Start(context.Background(), ensemble.Config{TickTime: tick * time.Millisecond}); err != nil {
		l.t.Fatal(err)
	}
}

// startRun starts a run, launching a server first if necessary.
func (l *launcher) startRun() *retryingRun {
	l.t.Helper()
	if l.server == nil {
		l.launch()
	}
	if l.real == nil {
		l.real = newTarget(l.server.Addrs()[0], l.version)
	}
	run, err := l.real.newRun()
	if err != nil {
		l.stop()
		l.t.Fatal(err)
	}
	return run
}

// finishRun closes a run. It stops the server if closing fails or if err is anything other than a mismatch.
func (l *launcher) finishRun(run *retryingRun, err error) {
	if closeErr := run.Close(); closeErr != nil || err != nil && err != errMismatch {
		l.stop()
	}
}

func (l *launcher) stop() {
	if l.server != nil {
		l.server.Stop()
		l.server = nil
		l.real = nil
	}
}
