package realredis

import (
	"errors"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/live"
	"lockstep/internal/redis/fakeredis"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var msg = i18n.Area("liveredis")

func (w *world) Inject(f fault.Fault) error {
	defer w.rt.AwaitBlocked()
	return w.Driver.Inject(f)
}

func (svc service) Check(f fault.Fault) error {
	switch s := svc.rt.Server(f.Node); {
	case s != nil && f.Kind.Needs(fault.Boot) && svc.setup.Redis.Disk == fakeredis.EverySecond && !svc.servers[s.Index].sentinel:
		return errors.New(msg.English().T("page.cache"))
	case s == nil && fault.RealRedisClientOps.Supports(f.Kind), s != nil && fault.RealServerOps.Supports(f.Kind):
		return nil
	case f.Kind.Needs(fault.Sessions):
		return errors.New(msg.English().T("no.session"))
	case f.Kind.Needs(fault.Clocks):
		return errors.New(msg.English().T("clock"))
	case f.Kind.Needs(fault.Connections):
		return errors.New(msg.English().T("needs.client"))
	}
	return fault.ErrUnsupported
}

func (svc service) CheckState(fault.Kind, *live.Node) error { return nil }

func (svc service) Apply(op fault.Capability, _ time.Duration, n *live.Node, peers []*live.Node) error {
	defer svc.net.wake()
	if op.Kind().IsRecovery() {
		svc.net.releaseTime = time.Now()
	}
	if n.IsServer {
		return svc.servers[n.Index].perform(op)
	}
	for _, c := range svc.conns {
		switch {
		case c.client != n:
		case op == fault.Kill:
			c.closeClientEnd(n.LastFault, nil)
		case op == fault.Reset && slices.Contains(peers, c.server.Node):
			c.reset(n.LastFault)
		case op == fault.Block && !c.accepted && n.Link(c.server.Node).Cut:
			c.up.discard() // the connection is never established
		}
	}
	if op == fault.Continue {
		for svc.net.deliverNext() { // fires overdue timers in order with the messages
		}
		n.Process.FireOverdue(time.Time{})
	}
	return nil
}

// perform carries out an operation on the server's process.
func (s *server) perform(op fault.Capability) error {
	cluster := s.world.cluster
	switch op {
	case fault.Kill:
		s.crashCount++
		err := cluster.Kill(s.Index)
		s.detach()
		for c := range s.clients {
			c.closeServerEnd(s.LastFault)
		}
		return err
	case fault.Boot:
		if err := cluster.Restart(s.world.rt.Ctx, s.Index); err != nil {
			return err
		}
		s.role, s.cause = trace.ServerRole{}, -1
		return s.attach(s.LastFault)
	case fault.Suspend:
		return cluster.Pause(s.Index)
	case fault.Continue:
		return cluster.Resume(s.Index)
	}
	return nil
}
