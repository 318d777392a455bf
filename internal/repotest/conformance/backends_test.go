package conformance

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log"
	"net"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/backend"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/redis"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A starter starts a fresh system whose client reports to the probe. The system stops when the test ends.
type starter func(*testing.T, *probe) system

const (
	anyNode   = fault.Machines | fault.Links | fault.Clocks
	anyClient = anyNode | fault.Connections
	redisPair = "lock: redis\nworld: {servers: 2, sentinels: 0, patience: 1m}"
)

// backends lists what each backend must support. It must reject everything else. A standalone server has no links to
// other servers. The control socket of "lockstep ensemble" has the same test in its own package, remote.
var backends = []struct {
	name            string
	client, servers fault.Capability
	setUp           func(*testing.T) starter
}{
	{"simulated ZooKeeper", anyClient | fault.Sessions, anyNode &^ fault.Links, scenario("sim", "lock: queue")},
	{"simulated ensemble", anyClient | fault.Sessions, anyNode, scenario("sim", "lock: queue\nworld: {servers: 3}")},
	{"simulated Redis", anyClient, anyNode, scenario("sim", redisPair)},
	{"simulated database", anyClient, anyNode &^ fault.Links, scenario("sim", "lock: table")},
	{
		"real ensemble", anyClient&^fault.Reset | fault.Sessions, anyNode &^ fault.Clocks,
		scenario("real", "lock: queue\nworld: {servers: 3, timeout: 40s}", testserver.NeedZooKeeper),
	},
	{"real Redis", anyClient, anyNode &^ fault.Clocks, scenario("real", redisPair, testserver.NeedRedis)},
	{"serve", fault.Links | fault.Connections | fault.ExpireSession, fault.Kill | fault.Boot, backendServer(false)},
	{"record", fault.Links | fault.Connections | fault.ExpireSession, 0, backendServer(true)},
}

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// scenario returns the setup function for a backend that runs scenarios. backendName is a value of the --on flag.
func scenario(backendName, settings string, requirements ...func(testing.TB)) func(*testing.T) starter {
	return func(t *testing.T) starter {
		for _, require := range requirements {
			require(t)
		}
		source := "title: t\nchapter: c\ngoal: g\nprocesses: 1\nscript: [start: all]\n" + settings
		plan := must(must(scenarios.Parse("probe.yaml", []byte(source)))(t).Bind(nil))(t)
		target := must(backend.Parse(backendName))(t)
		t.Cleanup(target.Close)
		ctx := context.WithoutCancel(t.Context()) // the ensemble outlives each subtest
		return func(t *testing.T, p *probe) system {
			setup := plan.Setup(1, target.Real())
			setup.Program = func(process scenarios.Process) {
				for {
					start := process.Now()
					err := write(process.Target())
					p.record(start, process.Now(), err)
					process.Wait(process.After(time.Millisecond))
				}
			}
			b := must(target.Open(ctx, plan, setup))(t)
			t.Cleanup(func() {
				if err := b.Close(); err != nil {
					t.Error(err)
				}
				if target.Real() {
					tracelaws.Assert(t, b.Trace())
				}
			})
			inject := func(f fault.Fault) error {
				if err := b.Check(f); err != nil {
					return err
				}
				return b.Inject(f)
			}
			s := system{client: "c1", servers: plan.Servers, inject: inject, advance: func(d time.Duration) {
				if err := b.RunFor(ctx, d); err != nil {
					t.Fatal(err)
				}
			}}
			if simulation, ok := b.(*scenarios.Simulation); ok {
				s.skew = func(server string) time.Duration {
					w := simulation.World()
					node, _ := w.Trace().NodeNamed(server)
					return w.Handle(node).Clock().Sub(w.Now())
				}
			}
			if err := b.Start(s.client); err != nil {
				t.Fatal(err)
			}
			return s
		}
	}
}

// write makes a change that succeeds only if the servers can replicate it.
func write(place locktarget.Target) (err error) {
	switch {
	case place.ZK != nil:
		_, err = place.ZK.Set(scenarios.Root, nil, zk.AnyVersion)
		if errors.Is(err, zk.ErrSessionExpired) || errors.Is(err, zk.ErrSessionClosing) {
			return errSessionEnded
		}
	case place.Database != nil:
		_, err = place.Database.Do("DELETE FROM locks")
	default:
		for _, command := range [][]string{{"INCR", scenarios.Key}, {"WAIT", "1", "0"}} {
			reply, err := place.Redis[0].Do(command...)
			if err != nil {
				return err
			}
			if reply.Kind == redis.Failure {
				return redis.Error(reply.Text)
			}
		}
	}
	return err
}

// backendServer returns the setup function for the server behind "lockstep serve", or for the proxy behind "lockstep record".
func backendServer(proxy bool) func(*testing.T) starter {
	return func(*testing.T) starter {
		return func(t *testing.T, p *probe) system {
			s := zkserver.New(zkcore.Options{}, func(string) {})
			t.Cleanup(s.Close)
			if upstream := s; proxy {
				dial := func(context.Context, string) (net.Conn, error) { return upstream.Dial(), nil }
				s = zkserver.NewProxy(zkserver.ProxyConfig{Servers: []string{"upstream"}, Dial: dial}, func(string) {})
				t.Cleanup(s.Close)
			}
			runRealClient(t, s, p)
			return system{client: "all", servers: []string{"server"}, advance: time.Sleep, inject: func(f fault.Fault) error {
				_, err := s.InjectFault(f)
				return err
			}}
		}
	}
}

// runRealClient writes to s with go-zookeeper until the test ends.
func runRealClient(t *testing.T, s *zkserver.Server, p *probe) {
	dial := func(string, string, time.Duration) (net.Conn, error) { return s.Dial(), nil }
	// The library resolves this address, but dial ignores it.
	conn, _, err := gozk.Connect([]string{"127.0.0.1:1"}, 40*time.Second, gozk.WithDialer(dial), gozk.WithLogger(log.New(io.Discard, "", 0)))
	if err != nil {
		t.Fatal(err)
	}
	stopped := make(chan struct{})
	t.Cleanup(func() { conn.Close(); <-stopped })
	go func() {
		defer close(stopped)
		for session := int64(0); t.Context().Err() == nil; time.Sleep(time.Millisecond) {
			start := time.Now()
			_, err := conn.Set("/", nil, -1)
			if session = cmp.Or(session, conn.SessionID()); session != conn.SessionID() {
				err = errSessionEnded // the library has opened a new session
			}
			p.record(start, time.Now(), err)
		}
	}()
}
