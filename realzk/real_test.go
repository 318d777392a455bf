package realzk_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/trace"
	"lockstep/zk"
)

const tick = 200 * time.Millisecond

// longestTimeout is the longest session timeout that the server of these tests grants.
const longestTimeout = 15 * time.Second

// Runs on real servers mostly wait, so more of them can run in parallel than there are processors.
func TestMain(m *testing.M) {
	flag.Set("test.parallel", "8")
	os.Exit(m.Run())
}

// TestRealStandaloneServer runs the tests that need only one server. They mostly wait for timeouts, so they run in parallel, except for
// those that check for leaks, count requests, read the log or kill the server.
func TestRealStandaloneServer(t *testing.T) {
	e := testserver.ZooKeeper(t, ensemble.Config{TickTime: tick, TimeoutRange: zk.TimeoutRange{Max: longestTimeout}})
	addrs := e.Addrs()
	t.Run("close releases resources", func(t *testing.T) { testCloseReleasesResources(t, addrs) })
	t.Run("interrupted", func(t *testing.T) { testContextCanceled(t, addrs) })
	t.Run("counts", func(t *testing.T) { testRequestCounts(t, addrs) })
	t.Run("panic", func(t *testing.T) { retryIfStalled(t, addrs, testPanic) })
	t.Run("panic with a blocked deferred call", func(t *testing.T) { testBlockedPanic(t, addrs) })
	t.Run("panic before close", func(t *testing.T) { testPanicBeforeClose(t, addrs) })
	t.Run("parallel", func(t *testing.T) {
		t.Run("client", func(t *testing.T) {
			t.Parallel()
			testClient(t, addrs)
		})
		for name, test := range map[string]func(testing.TB, []string){
			"fault validation":         testFaultValidation,
			"close by fault":           testCloseFault,
			"close behind a request":   testCloseBehindRequest,
			"lost close":               testLostClose,
			"crash":                    testCrash,
			"crash of a waiter":        testWaiterCrash,
			"partition healed in time": testPartitionHealedBeforeExpiry,
			"partition until expiry":   testPartitionUntilExpiry,
			"delay":                    testDelay,
			"dropped resume":           testDroppedResume,
			"drop reply":               testDropReply,
			"drop request":             testDropRequest,
			"ends when idle":           testRunEndsWhenIdle,
			"expire":                   testExpire,
			"jump clock":               testClockJump,
			"pause":                    testPause,
			"pause past the timeout":   testPausePastTimeout,
			"pause without a znode":    testWaiterPause,
			"reconnecting":             testSettledWaitsForReconnect,
			"restart":                  testRestart,
			"timing":                   testTimingDetection,
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				retryIfStalled(t, addrs, test)
			})
		}
	})
	t.Run("server exits", func(t *testing.T) { testServerExit(t, e) })
}

// driver wraps a world with test helpers.
type driver struct {
	*realzk.World
	t testing.TB
}

func newWorld(t testing.TB, cfg realzk.Config) driver {
	t.Helper()
	if cfg.Timeout == 0 {
		cfg.Timeout = 4 * time.Second
	}
	cfg.Locks, cfg.Tick, cfg.Keep = map[string]int{"/lock": 1}, tick, true
	w, err := realzk.New(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.Close(); err != nil {
			t.Error(err)
		}
		tracelaws.Assert(t, w.Trace())
	})
	if a, ok := t.(*attempt); ok {
		a.watch(w)
	}
	return driver{w, t}
}

func clientNames(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprint("c", i+1)
	}
	return list
}

// runUntil runs the world until a condition holds, and fails the test if the run ends first.
func (d driver) runUntil(what string, condition func() bool) {
	d.t.Helper()
	ok, err := d.RunUntil(tier.WaitContext(d.t), condition)
	if err != nil {
		d.t.Fatalf("until %s: %v\n%s", what, err, d.dump())
	}
	if !ok {
		d.t.Fatalf("until %s: the run ended first\n%s", what, d.dump())
	}
}

func (d driver) settle() { d.t.Helper(); d.runUntil("settled", d.Settled) }

func (d driver) start(name string) {
	d.t.Helper()
	if err := d.Start(name); err != nil {
		d.t.Fatal(err)
	}
}

func (d driver) order(name, order string) {
	d.t.Helper()
	if err := d.Order(name, order); err != nil {
		d.t.Fatal(err)
	}
}

func (d driver) proc(name string) trace.Proc {
	n, _ := d.Trace().NodeNamed(name)
	if procs := d.Trace().Head().Procs; int(n) < len(procs) {
		return procs[n]
	}
	return trace.Proc{}
}

// dump formats the trace for failure messages.
func (d driver) dump() string {
	var b strings.Builder
	t := d.Trace()
	c := t.Cursor()
	for {
		e, ok := c.Next()
		if !ok {
			return b.String()
		}
		fmt.Fprintf(&b, "%5d %v %-5v %-4s %-4s because %d", e.N, e.At, e.Kind, t.Name(e.Node), t.Name(e.Peer), e.Cause)
		if e.Kind.HasMsg() {
			fmt.Fprintf(&b, "  %v %v %s %s %s", e.Msg.Class, e.Msg.Op, e.Msg.Path, e.Msg.Text, e.Msg.Err)
		}
		fmt.Fprintln(&b, "", e.Text)
	}
}

// contender returns a program that acquires the lock, holds it until the script sends "release", and then releases it
// and closes its session.
func contender(lockRecipe string) func(*realzk.Process) {
	r, _ := recipe.Find(lockRecipe)
	return func(p *realzk.Process) {
		l := r.New(p, locktarget.Target{Name: "/lock", ZK: p.ZK()})
		p.Phase(trace.Acquiring, trace.Hold{}, "")
		if err := l.Acquire(); err != nil {
			p.Phase(trace.Failed, trace.Hold{}, err.Error())
			return
		}
		p.Phase(trace.Holding, trace.Hold{Lock: "/lock"}, "")
		release := p.Order("release")
		if p.Wait(release, p.ZK().Lost()) != release {
			p.Phase(trace.Failed, trace.Hold{}, "lost")
			return
		}
		p.Phase(trace.Releasing, trace.Hold{Lock: "/lock"}, "")
		if err := l.Release(); err != nil {
			p.Phase(trace.Failed, trace.Hold{}, err.Error())
			return
		}
		p.ZK().Close()
		p.Phase(trace.Done, trace.Hold{}, "")
	}
}
