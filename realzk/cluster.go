package realzk

import (
	"cmp"
	"context"
	"errors"

	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// A Cluster holds the addresses and connection settings of an existing ensemble.
type Cluster struct {
	Servers []string         // host:port addresses
	Dialer  *zkclient.Dialer // credentials and TLS settings; nil for none
}

func (w *World) cluster() Cluster { return Cluster{w.cfg.Servers, w.cfg.Dialer} }

// dialFirst is like dialAny, but if no server is usable, it also checks each one for a mismatch between TLS and
// plaintext. The check takes extra connections, so it is meant for a command's first session.
func (c Cluster) dialFirst(ctx context.Context, op string, events func(zk.Event)) (*zkclient.Session, error) {
	sess, err := c.dialAny(ctx, op, events)
	if unusable, ok := errors.AsType[*UnusableError](err); ok {
		for i, a := range unusable.Tried {
			unusable.Tried[i].Err = c.Dialer.Diagnose(ctx, a.Addr, a.Err)
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	return sess, err
}

// dialAccepted is like dialFirst, but also checks that the server accepts requests on the session.
func (c Cluster) dialAccepted(ctx context.Context, op string, events func(zk.Event)) (*zkclient.Session, error) {
	sess, err := c.dialFirst(ctx, op, events)
	if err != nil {
		return nil, err
	}
	if err := sess.CheckAccepted(); err != nil {
		sess.Close()
		return nil, cmp.Or[error](ctx.Err(), &UnusableError{op, []Attempt{{sess.DialedAddr(), err}}})
	}
	return sess, nil
}
