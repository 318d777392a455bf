package fakeredis_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"lockstep/internal/redis/fakeredis"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A testCluster is a simulated world with servers r1, r2, …, sentinels s1, s2, … and processes a, b, …, whose programs
// log what they observe.
type testCluster struct {
	*testing.T
	w   *sim.World
	log []string
}

type program func(tc *testCluster, p *fakeredis.Process)

// clusterConfig describes the servers of a testCluster. Server r1 is the master of the others.
type clusterConfig struct {
	fakeredis.Options
	servers, sentinels int
	timeout            time.Duration
}

func newTestCluster(t *testing.T, cfg clusterConfig, programs ...program) *testCluster {
	tc := &testCluster{T: t, w: sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})}
	node := func(i int) trace.Node { return trace.Node(len(programs) + i) }
	var servers, sentinels []trace.Node
	for i := range cfg.servers {
		servers = append(servers, node(i))
	}
	for i := range cfg.sentinels {
		sentinels = append(sentinels, node(cfg.servers+i))
	}
	for i, do := range programs {
		tc.w.Add(string(rune('a'+i)), trace.Process, fakeredis.NewProcess(func(p *fakeredis.Process) { do(tc, p) },
			fakeredis.Servers{Masters: servers[:1], Sentinels: sentinels, Patience: cfg.timeout}))
	}
	for i := range servers {
		o := cfg.Options
		o.Master = trace.NoNode
		if i > 0 {
			o.Master = servers[0]
		}
		tc.w.Add(fmt.Sprint("r", i+1), trace.Server, fakeredis.NewServer(o))
	}
	for i := range sentinels {
		tc.w.Add(fmt.Sprint("s", i+1), trace.Server,
			fakeredis.NewSentinel(fakeredis.Watch{Servers: servers, Sentinels: sentinels, DownAfter: 5 * time.Second}))
	}
	for n := range tc.w.Trace().Nodes {
		if n >= len(programs) {
			tc.w.Start(trace.Node(n))
		}
	}
	tc.run(10 * time.Millisecond)
	for n := range programs {
		tc.w.Start(trace.Node(n))
	}
	t.Cleanup(tc.w.Close)
	return tc
}

func (tc *testCluster) run(d time.Duration) {
	if err := tc.w.RunFor(tc.Context(), d); err != nil {
		tc.Fatal(err)
	}
}

func (tc *testCluster) logf(format string, args ...any) {
	tc.log = append(tc.log, fmt.Sprintf(format, args...))
}

func (tc *testCluster) inject(f fault.Fault) {
	tc.Helper()
	if err := tc.w.Inject(f); err != nil {
		tc.Fatal(err)
	}
}

func (tc *testCluster) expect(want ...string) {
	tc.Helper()
	if !slices.Equal(tc.log, want) {
		tc.Errorf("\n got %q\nwant %q", tc.log, want)
	}
	tc.log = nil
}

// key returns the value of a key on a server, according to the trace.
func (tc *testCluster) key(server, name string) string {
	n, _ := tc.w.Trace().NodeNamed(server)
	return tc.w.Trace().Head().Keys[trace.KeyID{Server: n, Name: name}].Text
}

// role returns a server's role and master, according to the trace.
func (tc *testCluster) role(server string) string {
	n, _ := tc.w.Trace().NodeNamed(server)
	d := tc.w.Trace().Head().ServerRoles[n]
	return fmt.Sprint(d.Kind, " ", tc.w.Trace().Name(d.Of))
}
