package fakezk_test

import (
	"fmt"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

const ms = time.Millisecond

// fixture is a world with one server and a test's processes.
type fixture struct {
	*testing.T
	*sim.World
	output []string // lines logged by the programs
}

type program = func(p *fakezk.Process, logf func(string, ...any))

// newFixture starts a server with a 2 s tick, and the programs as processes a, b, and so on, with the given session
// timeout.
func newFixture(t *testing.T, timeout time.Duration, programs ...program) *fixture {
	s := &fixture{T: t}
	s.World = sim.New(trace.New(true), sim.Options{Latency: ms})
	server := trace.Node(len(programs))
	for i, run := range programs {
		name := string(rune('a' + i))
		logf := func(format string, args ...any) {
			s.output = append(s.output, name+": "+fmt.Sprintf(format, args...))
		}
		s.Add(name, trace.Process, fakezk.NewProcess(func(p *fakezk.Process) { run(p, logf) }, []trace.Node{server}, timeout))
	}
	standalone := fakezk.NewServer(zkcore.Options{ServerID: 1, Tick: 2000})
	s.Add("zk", trace.Server, standalone)
	s.Start(server)
	if err := standalone.Provide(s.Handle(server), zk.Znode{Path: "/d"}); err != nil {
		t.Fatal(err)
	}
	for i := range programs {
		s.Start(trace.Node(i))
	}
	t.Cleanup(s.Close)
	return s
}

// runUntil runs the world until the given time.
func (s *fixture) runUntil(at time.Duration) {
	if err := s.RunFor(s.Context(), at-time.Duration(s.Now())); err != nil {
		s.Fatal(err)
	}
}

func (s *fixture) inject(kind fault.Kind, node string) {
	s.Helper()
	if err := s.Inject(fault.Fault{Kind: kind, Node: node}); err != nil {
		s.Fatal(err)
	}
}

// expect checks the lines that the programs have logged so far.
func (s *fixture) expect(want ...string) {
	s.Helper()
	if fmt.Sprint(s.output) != fmt.Sprint(want) {
		s.Errorf("\n got %q\nwant %q", s.output, want)
	}
}

func (s *fixture) view(node int) trace.ConnState { return s.Trace().Head().Procs[node].ConnState }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func sleep(p *fakezk.Process, d time.Duration) { p.Wait(p.After(d)) }

func create(c zk.Client, path string, mode zk.Mode) string { return must(c.Create(path, nil, mode)) }
