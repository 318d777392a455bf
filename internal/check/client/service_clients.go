package client

import (
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/redis"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// zkClient implements the methods of zk.Client that recipes and jobs can call. The remaining methods panic. The
// simulator cannot reproduce such a panic, so it makes the verdict inconclusive.
type zkClient struct {
	zk.Client
	process *process
}

// roundTrip sends a ZooKeeper request and waits for the reply. If the request fails, the reply is the zero value.
func roundTrip[R any](p *process, r zk.Request, watch *source) (reply R, err error) {
	if err := p.sessionError(); err != nil {
		p.countOp()
		return reply, err
	}
	byJob := p.current.isMain && p.tracker.Function == ""
	m := p.call(store.Request{ZK: r}, watch)
	if m == nil {
		m = &store.Message{Err: zk.ErrConnectionLoss}
	}
	if byJob {
		p.appendJournal("reply", m.Err)
	}
	if body, ok := any(m.ZK).(*R); ok {
		reply = *body
	}
	return reply, m.Err
}

func (c zkClient) Create(path string, data []byte, mode zk.Mode, opts ...zk.CreateOption) (string, error) {
	r := zk.NewCreate(path, data, mode, nil, 0)
	for _, opt := range opts {
		opt(r)
	}
	reply, err := roundTrip[zk.CreateReply](c.process, r, nil)
	return reply.Path, err
}

func (c zkClient) Delete(path string, version int32) error {
	_, err := roundTrip[struct{}](c.process, &zk.DeleteRequest{Path: path, Version: version}, nil)
	return err
}

func (c zkClient) Exists(path string) (zk.Stat, bool, error) { return c.exists(path, nil) }

func (c zkClient) ExistsW(path string) (zk.Stat, bool, zk.Watch, error) {
	w := &source{kind: dataWatch, name: path}
	stat, found, err := c.exists(path, w)
	return stat, found, w, err
}

func (c zkClient) exists(path string, w *source) (zk.Stat, bool, error) {
	reply, err := roundTrip[zk.StatReply](c.process, &wire.ExistsRequest{Path: path}, w)
	if err == zk.ErrNoNode {
		return zk.Stat{}, false, nil
	}
	return reply.Stat, err == nil, err
}

func (c zkClient) Get(path string) ([]byte, zk.Stat, error) {
	reply, err := roundTrip[wire.DataReply](c.process, &wire.GetDataRequest{Path: path}, nil)
	return reply.Data, reply.Stat, err
}

func (c zkClient) Set(path string, data []byte, version int32) (zk.Stat, error) {
	reply, err := roundTrip[zk.StatReply](c.process, &zk.SetDataRequest{Path: path, Data: data, Version: version}, nil)
	return reply.Stat, err
}

func (c zkClient) Children(path string) ([]string, error) {
	reply, err := roundTrip[wire.ChildrenReply](c.process, &wire.GetChildrenRequest{Path: path}, nil)
	return reply.Children, err
}

func (c zkClient) ChildrenW(path string) ([]string, zk.Watch, error) {
	w := &source{kind: childWatch, name: path}
	reply, err := roundTrip[wire.ChildrenReply](c.process, &wire.GetChildrenRequest{Path: path}, w)
	return reply.Children, w, err
}

func (c zkClient) Sync(path string) error {
	_, err := roundTrip[struct{}](c.process, &wire.SyncRequest{Path: path}, nil)
	return err
}

func (c zkClient) Lost() zk.Source         { return &c.process.sessionLost }
func (c zkClient) Disconnected() zk.Source { return &c.process.disconnected }

func (c zkClient) Close() error {
	if c.process.isOffline() { // the server keeps the session until it expires
		c.process.endSession(trace.SessionClosed)
		return nil
	}
	_, err := roundTrip[struct{}](c.process, &wire.CloseRequest{}, nil)
	return err
}

type redisClient struct {
	process *process
}

func (c *redisClient) Do(args ...string) (redis.Reply, error) {
	for _, s := range slices.Clone(c.process.subscriptions) {
		if s.ended && s.signals == 0 { // the connection was lost and the client has noticed, so subscribe again
			if _, err := c.send("SUBSCRIBE", s.name); err != nil {
				return redis.Reply{}, err
			}
			s.ended = false
		}
	}
	return c.send(args...)
}

func (c *redisClient) send(args ...string) (redis.Reply, error) {
	if c.process.inBlockingPop() {
		return redis.Reply{}, redis.ErrBlocked
	}
	if m := c.process.call(store.Request{Command: args}, nil); m != nil {
		return m.Redis, nil
	}
	return redis.Reply{}, redis.ErrConnectionLost
}

func (c *redisClient) Subscribe(channel string) (redis.Subscription, error) {
	if _, err := c.send("SUBSCRIBE", channel); err != nil {
		return nil, err
	}
	s := &subscription{&source{kind: queue, name: channel}, c}
	c.process.subscriptions = append(c.process.subscriptions, s)
	return s, nil
}

type subscription struct {
	*source
	client *redisClient
}

func (s *subscription) Close() error {
	p := s.client.process
	p.subscriptions = slices.DeleteFunc(p.subscriptions, func(other *subscription) bool { return other == s })
	disconnected := s.ended && s.signals == 0
	s.signals = 0
	if disconnected || !p.connected {
		return nil
	}
	_, err := s.client.send("UNSUBSCRIBE", s.name)
	return err
}
