package realredis

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/internal/recipe"
	"lockstep/internal/redis/cluster"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// world is the state of a run on a dedicated cluster. It is guarded by rt.Mu.
type world struct {
	live.Driver
	rt      *live.World
	setup   scenarios.Setup
	cluster *cluster.Cluster
	version string // of the installed server, such as "Redis 7.0.15"; "" if unknown
	net     *network
	servers []*server // data servers, then sentinels
	conns   []*conn   // client connections; closed ones are pruned by newConn
	started bool      // the cluster is ready, and events are recorded
}

// service implements live.Service.
type service struct{ *world }

func newWorld(s scenarios.Setup) (*world, error) {
	if s.Redis.Drift != 0 {
		return nil, errors.New(msg.English().T("drift"))
	}
	w := &world{setup: s}
	names := scenarios.ServerNames(s.On, scenarios.WorldSettings{Servers: s.Servers, Redis: s.Redis})
	w.rt = live.New(live.Config{Clients: s.Processes, Servers: names, Locks: s.Locks, KeepEvents: s.Keep, Resource: s.Resource}, service{w})
	w.Driver, w.net = w.rt.Driver(), newNetwork(w.rt, s.Seed)
	for i, n := range w.rt.Servers {
		w.servers = append(w.servers, &server{Node: n, world: w, sentinel: i >= s.Servers, keys: map[string]key{}, cause: -1})
	}
	return w, nil
}

// CheckPlan returns an error that names the first part of a plan that real servers cannot perform. It starts no
// servers.
func CheckPlan(p *scenarios.Plan) error {
	w, err := newWorld(p.Setup(0, false))
	if err != nil {
		return err
	}
	defer w.Close()
	return scenarios.CheckFeasible(p, w)
}

// New starts the servers that a setup needs. Close stops them; ctx limits only the startup.
func New(ctx context.Context, s scenarios.Setup) (scenarios.LiveBackend, error) {
	w, err := newWorld(s)
	if err != nil {
		return nil, err
	}
	w.version = cluster.Version(ctx)
	if err = w.startCluster(ctx); err == nil {
		err = w.startRecording()
	}
	if err != nil {
		return nil, errors.Join(err, w.Close())
	}
	w.rt.Flush()
	return w, nil
}

func (w *world) startCluster(ctx context.Context) (err error) {
	r := w.setup.Redis
	cfg := cluster.Config{Servers: w.setup.Servers, Sentinels: r.Sentinels, Replicated: w.setup.On == recipe.Redis,
		DownAfter: r.DownAfter, Disk: r.Disk.String(), Options: []string{"notify-keyspace-events EA", recipeACL}}
	if cfg.Replicated {
		for _, s := range w.servers {
			if s.proxy, err = net.Listen("tcp4", "127.0.0.1:0"); err != nil {
				return err
			}
			cfg.PublicAddrs = append(cfg.PublicAddrs, s.proxy.Addr().String())
		}
	}
	if w.cluster, err = cluster.New(cfg); err != nil {
		return err
	}
	for _, s := range w.servers {
		s.addr = w.cluster.Addr(s.Index)
		if s.proxy != nil {
			w.rt.Goroutines.Go(s.acceptPeers)
		}
	}
	w.rt.Goroutines.Go(func() { w.net.run(w.poll) })
	return w.cluster.Start(ctx)
}

func (w *world) startRecording() error {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	w.started, w.rt.Epoch = true, time.Now()
	w.net.latency, w.net.jitter, w.net.maxLateness = w.setup.Latency, w.setup.Jitter, 0
	for _, s := range w.servers {
		if err := s.attach(w.recordWork(s.Node, -1, trace.WorkInfo{Kind: trace.Starts})); err != nil {
			return fmt.Errorf("%s: %w", s.Name, err)
		}
	}
	return nil
}

// poll handles unsolicited output from the servers. It also fails the run if deliveries are running too late.
func (w *world) poll() {
	if w.started && w.net.maxLateness > responseTimeout {
		w.rt.Halt(errors.New(msg.English().T("overloaded", "late", w.net.maxLateness.Round(time.Second).String())))
	}
	for _, s := range w.servers {
		if s.Life == trace.Alive && s.events != nil && s.hasOutput() {
			s.observe(-1)
		}
	}
}

func (svc service) Ping(ctx context.Context, server *live.Node) { svc.cluster.Ping(ctx, server.Index) }

func (w *world) recordWork(n *live.Node, cause int, action trace.WorkInfo) int {
	return w.rt.Add(trace.Event{Kind: trace.Work, Node: n.ID, Peer: trace.NoNode, Cause: cause, Work: action})
}

func (w *world) Name() string { return "redis" }

// ServerVersion returns the value for [scenarios.Result.ServerVersion].
func (w *world) ServerVersion() string { return w.version }

// minSlack is the scheduling delay to allow for on an idle machine.
const minSlack = 250 * time.Millisecond

// Timing returns the timing of the run. Its Timeout is the lease, and its Slack is the worst scheduling delay so far,
// but at least minSlack.
func (w *world) Timing() zk.Timing {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	return zk.Timing{Tick: w.setup.Tick, Timeout: w.setup.Redis.Lease, Slack: max(minSlack, w.net.maxLateness)}
}

// Leader returns the name of the first running server that reports itself as a master.
func (w *world) Leader() (string, error) {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	for _, s := range w.servers {
		if s.Life == trace.Alive && s.role.Kind == trace.Master {
			return s.Name, nil
		}
	}
	return "", errors.New(msg.English().T("no.leader"))
}

func (w *world) Start(client string) error {
	defer w.rt.AwaitBlocked()
	return w.Driver.Start(client)
}

func (w *world) Order(client, order string) error {
	defer w.rt.AwaitBlocked()
	return w.Driver.Order(client, order)
}

func (w *world) Close() error {
	err := w.rt.Shutdown(func() {
		for _, c := range w.conns {
			c.abandon(-1, nil)
			c.closeSockets()
		}
		for _, s := range w.servers {
			s.detach()
			if s.proxy != nil {
				s.proxy.Close()
			}
		}
	})
	if w.cluster != nil {
		err = errors.Join(err, w.cluster.Close())
		w.cluster = nil
	}
	return err
}
