package realredis

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/cluster"
	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/scenarios"
	"lockstep/trace"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func loadPlan(t *testing.T, name string, params map[string]string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Find(name)
	must(t, err)
	p, err := s.Bind(params)
	must(t, err)
	return p
}

func openWorld(t *testing.T, s scenarios.Setup) *world {
	t.Helper()
	tier.Need(t, "a real Redis", cluster.CheckInstalled())
	b, err := New(t.Context(), s)
	must(t, err)
	t.Cleanup(func() {
		must(t, b.Close())
		if b.Trace().Kept() {
			tracelaws.Assert(t, b.Trace())
		}
	})
	return b.(*world)
}

// history lists the changes of keys and roles and the sentinels' decisions, each with its event.
func history(tr *trace.Trace) string {
	var b strings.Builder
	c := tr.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		event := fmt.Sprint(tr.Name(e.Node), " ", e.Kind, " ", e.Msg.Op, e.Work.Kind)
		event = strings.Join(strings.Fields(event), " ")
		if e.Work.Kind >= trace.Suspects {
			fmt.Fprintf(&b, "%s %s\n", event, tr.Name(e.Work.About))
		}
		for _, change := range e.Changes {
			switch v := change.(type) {
			case *trace.KeyChange:
				fmt.Fprintf(&b, "%s: %s=%q\n", event, v.Key.Name, v.New.Text)
			case *trace.ServerRoleChange:
				fmt.Fprintf(&b, "%s: %v %s\n", event, v.New.Kind, tr.Name(v.New.Of))
			}
		}
	}
	return b.String()
}

// wantHistories lists the patterns that the history of each scenario must contain, in order.
var wantHistories = map[string][]string{
	"expiry":      {`redis work starts: master`, `redis recv SET: lock="a#1"`, `redis expired: lock=""`},
	"transaction": {`k="other"`, `k="mine"`, `list="x y"`, `set="x y"`, `sorted="y=1 x=2.5"`},
	"lost-reply":  {`redis recv INCR: n="1"`, `redis recv INCR: n="2"`},
	"pubsub":      {`redis recv EVAL: lock="a#1=1"`, `redis recv EVAL: lock=""`},
	"lag":         {`r2 work starts: replica r1`, `r2 recv copy_write: lock="a#1"`, `r1 fault: lock=""`, `r2 recv copy_all: lock=`},
	"failover": {"s1 work starts: sentinel r1", "suspects r1", "agrees r1", "campaigns r1", "chooses r2", ": master",
		": sentinel r2", `r2 recv SET: lock="b#`},
}

// Each scenario must meet its expectations both in the simulator and on real servers.
func TestScenariosMatchSimulator(t *testing.T) {
	t.Parallel()
	serverversion.RequireKnownRedis(t)
	files, err := filepath.Glob("testdata/*.yaml")
	must(t, err)
	var all sync.WaitGroup // the subtests mostly wait, so -parallel should not limit them
	defer all.Wait()
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".yaml")
		all.Go(func() {
			t.Run(name, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
				defer cancel()
				p := loadPlan(t, file, nil)
				must(t, CheckPlan(p))
				simulated, err := scenarios.Simulate(p.Setup(0, true))
				must(t, err)
				defer simulated.Close()
				for _, b := range []scenarios.Backend{simulated, openWorld(t, p.Setup(0, true))} {
					r, err := scenarios.Run(ctx, p, b, 0)
					must(t, err)
					if !r.OK() {
						t.Errorf("%s: %+v", b.Name(), r.Expectations)
					}
					if got := history(b.Trace()); !regexp.MustCompile("(?s)" + strings.Join(wantHistories[name], ".*")).MatchString(got) {
						t.Errorf("%s: got history\n%swant %q", b.Name(), got, wantHistories[name])
					}
				}
			})
		})
	}
}

func TestUnsupportedFaultsRejected(t *testing.T) {
	for want, p := range map[string]*scenarios.Plan{
		"clock jump":  loadPlan(t, "redlock-clock", nil),
		"clock drift": loadPlan(t, "redis-lock", map[string]string{"drift": "10"}),
		"page cache":  loadPlan(t, "redlock-restart", map[string]string{"disk": "everysec"}),
	} {
		if err := CheckPlan(p); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error that mentions %q", err, want)
		}
	}
}

// runProgram runs one client against one server until the program returns.
func runProgram(t *testing.T, program func(*world, *client)) (*world, error) {
	t.Parallel()
	var w *world
	s := loadPlan(t, "redis-lock", nil).Setup(0, true)
	s.Program = func(p scenarios.Process) {
		program(w, p.Target().Redis[0].(*client))
		p.Phase(trace.Done, trace.Hold{}, "")
	}
	w = openWorld(t, s)
	must(t, w.Start("c1"))
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	done, err := w.RunUntil(ctx, func() bool { return w.Trace().Head().Procs[0].Phase == trace.Done })
	if !done && (err == nil || ctx.Err() != nil) {
		t.Fatalf("the program did not finish (error: %v)", err)
	}
	return w, errors.Join(err, w.RunFor(t.Context(), 0))
}

func TestExpiryTimeReadFromServer(t *testing.T) {
	at := time.UnixMilli(time.Now().Add(time.Hour).UnixMilli())
	w, err := runProgram(t, func(_ *world, c *client) { c.Do("SET", "k", "c1#1", "PXAT", fmt.Sprint(at.UnixMilli())) })
	must(t, err)
	got := w.Trace().Head().Keys[trace.KeyID{Server: w.servers[0].ID, Name: "k"}]
	if want := at.Sub(w.rt.Epoch); got.Text != "c1#1" || (time.Duration(got.Expires)-want).Abs() > responseTimeout {
		t.Errorf("got %+v, want an expiry at %v", got, want)
	}
}

func TestAdminCommandsDenied(t *testing.T) {
	_, err := runProgram(t, func(_ *world, c *client) {
		for _, args := range [][]string{{"CONFIG", "GET", "port"}, {"SAVE"}, {"RESET"}, {"AUTH", "default", "x"},
			{"HELLO", "2", "AUTH", "default", "x"}, {"EVAL", "return redis.call('flushall')", "0"}} {
			c.Do(args...)
			if reply, _ := c.Do("CONFIG", "GET", "port"); reply.Kind != redis.Failure {
				t.Errorf("after %q, CONFIG GET returned %v", args, reply)
			}
			if reply, _ := c.Do(args...); reply.Kind != redis.Failure {
				t.Errorf("%q returned %v", args, reply)
			}
		}
	})
	must(t, err)
}

func TestServerFailureEndsRun(t *testing.T) {
	_, err := runProgram(t, func(w *world, c *client) {
		w.cluster.Kill(0)
		c.Do("GET", "k")
	})
	if err == nil || !strings.Contains(err.Error(), "stopped responding") {
		t.Error(err)
	}
}

// Only lower bounds are checked, because they hold on a machine of any speed.
func TestStallsAreMeasured(t *testing.T) {
	t.Parallel()
	const length = 500 * time.Millisecond
	for name, stall := range map[string]func(*testing.T, *world){
		"locked world": func(_ *testing.T, w *world) {
			w.rt.Mu.Lock()
			defer w.rt.Mu.Unlock()
			time.Sleep(length)
		},
		"stopped server": func(t *testing.T, w *world) {
			must(t, w.cluster.Pause(0))
			time.Sleep(length)
			must(t, w.cluster.Resume(0))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := openWorld(t, loadPlan(t, "redis-lock", nil).Setup(1, false))
			delays := w.MeasureDelays()
			stall(t, w)
			if got := delays().Stalled; got < length/2 {
				t.Errorf("measured %v of a stall of %v", got, length)
			}
		})
	}
}
