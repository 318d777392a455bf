package fakezk

import (
	"bytes"
	"slices"

	"lockstep/internal/service/simenv"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/zk"
)

// A Session is the [zk.Client] of a simulated process. Its calls block the calling task, and it supports persistent
// watches. As on a real connection, the data passed to Create and Set and the results of reads are copied, so the
// caller may modify them without affecting the server.
type Session struct {
	rt         *sim.Runtime
	replyInUse bool     // the reply field is reserved for a request that the server has not answered
	reply      replyMsg // storage for the reply to one request at a time

	createSlot   slot[zk.CreateRequest]
	existsSlot   slot[wire.ExistsRequest]
	deleteSlot   slot[zk.DeleteRequest]
	childrenSlot slot[wire.GetChildrenRequest]

	lost, disconnected simenv.Source
}

var _ zk.PersistentWatcher = (*Session)(nil)

// Create implements [zk.Client].
func (s *Session) Create(path string, data []byte, mode zk.Mode, opts ...zk.CreateOption) (string, error) {
	r := s.createSlot.take()
	r.body = *zk.NewCreate(path, bytes.Clone(data), mode, nil, 0)
	for _, opt := range opts {
		opt(&r.body)
	}
	b, err := s.send(&r.serverRequest, &r.body, 0)
	if err != nil {
		return "", err
	}
	return b.(*zk.CreateReply).Path, nil
}

// Delete implements [zk.Client].
func (s *Session) Delete(path string, version int32) error {
	r := s.deleteSlot.take()
	r.body = zk.DeleteRequest{Path: path, Version: version}
	_, err := s.send(&r.serverRequest, &r.body, 0)
	return err
}

// Exists implements [zk.Client].
func (s *Session) Exists(path string) (stat zk.Stat, found bool, err error) {
	found, err = s.readStat(path, 0, &stat)
	return
}

// ExistsW implements [zk.Client].
func (s *Session) ExistsW(path string) (stat zk.Stat, found bool, _ zk.Watch, err error) {
	w := s.newWatch(path)
	found, err = s.readStat(path, w.ID(), &stat)
	return stat, found, w, err
}

// readStat sends an exists request, which sets a watch unless watch is 0.
func (s *Session) readStat(path string, watch uint32, stat *zk.Stat) (found bool, err error) {
	r := s.existsSlot.take()
	r.body = wire.ExistsRequest{Path: path, Watch: watch != 0}
	b, err := s.send(&r.serverRequest, &r.body, watch)
	switch err {
	case nil:
		*stat = b.(*zk.StatReply).Stat
		return true, nil
	case zk.ErrNoNode:
		return false, nil
	}
	return false, err
}

// Get implements [zk.Client].
func (s *Session) Get(path string) ([]byte, zk.Stat, error) {
	return dataResult(s.sendWithoutSlot(&wire.GetDataRequest{Path: path}, 0))
}

// GetW implements [zk.Client].
func (s *Session) GetW(path string) ([]byte, zk.Stat, zk.Watch, error) {
	w := s.newWatch(path)
	b, stat, err := dataResult(s.sendWithoutSlot(&wire.GetDataRequest{Path: path, Watch: true}, w.ID()))
	return b, stat, w, err
}

func dataResult(b zk.Reply, err error) ([]byte, zk.Stat, error) {
	if err != nil {
		return nil, zk.Stat{}, err
	}
	r := b.(*wire.DataReply)
	return bytes.Clone(r.Data), r.Stat, nil
}

// Set implements [zk.Client].
func (s *Session) Set(path string, data []byte, version int32) (zk.Stat, error) {
	return statResult(s.sendWithoutSlot(&zk.SetDataRequest{Path: path, Data: bytes.Clone(data), Version: version}, 0))
}

func statResult(b zk.Reply, err error) (zk.Stat, error) {
	if err != nil {
		return zk.Stat{}, err
	}
	return b.(*zk.StatReply).Stat, nil
}

// Children implements [zk.Client].
func (s *Session) Children(path string) ([]string, error) {
	return s.children(path, 0)
}

// ChildrenW implements [zk.Client].
func (s *Session) ChildrenW(path string) ([]string, zk.Watch, error) {
	w := s.newWatch(path)
	children, err := s.children(path, w.ID())
	return children, w, err
}

func (s *Session) children(path string, watch uint32) ([]string, error) {
	r := s.childrenSlot.take()
	r.body = wire.GetChildrenRequest{Path: path, Watch: watch != 0}
	b, err := s.send(&r.serverRequest, &r.body, watch)
	if err != nil {
		return nil, err
	}
	list := []string{}
	if used, ok := childrenPool.Get().(*[]string); ok {
		list = (*used)[:0]
	}
	return append(list, b.(*wire.ChildrenReply).Children...), nil
}

// GetACL implements [zk.Client].
func (s *Session) GetACL(path string) ([]zk.ACL, zk.Stat, error) {
	b, err := s.sendWithoutSlot(&wire.GetACLRequest{Path: path}, 0)
	if err != nil {
		return nil, zk.Stat{}, err
	}
	r := b.(*wire.ACLReply)
	return slices.Clone(r.ACL), r.Stat, nil
}

// SetACL implements [zk.Client].
func (s *Session) SetACL(path string, acl []zk.ACL, version int32) (zk.Stat, error) {
	return statResult(s.sendWithoutSlot(&wire.SetACLRequest{Path: path, ACL: acl, Version: version}, 0))
}

// AddAuth implements [zk.Client].
func (s *Session) AddAuth(scheme string, auth []byte) error {
	_, err := s.sendWithoutSlot(&wire.AuthRequest{Scheme: scheme, Auth: auth}, 0)
	return err
}

// Multi implements [zk.Client].
func (s *Session) Multi(ops ...zk.Request) ([]zk.Result, error) {
	b, err := s.sendWithoutSlot(&wire.MultiRequest{Ops: ops}, 0)
	if err != nil {
		return nil, err
	}
	return wire.MultiOutcome(b.(*wire.MultiReply))
}

// Sync implements [zk.Client].
func (s *Session) Sync(path string) error {
	_, err := s.sendWithoutSlot(&wire.SyncRequest{Path: path}, 0)
	return err
}

// AddWatch implements [zk.PersistentWatcher].
func (s *Session) AddWatch(path string, mode zk.AddWatchMode) (zk.Watch, error) {
	w := watch{simenv.Source{Source: s.rt.NewSource(sim.Token, path)}}
	_, err := s.sendWithoutSlot(&wire.AddWatchRequest{Path: path, Mode: mode}, w.ID())
	return w, err
}

// RemoveWatches implements [zk.PersistentWatcher].
func (s *Session) RemoveWatches(path string, kind zk.WatcherType) error {
	_, err := s.sendWithoutSlot(&wire.RemoveWatchesRequest{Path: path, Type: kind}, 0)
	return err
}

// Session implements [zk.Client].
func (s *Session) Session() int64 { return s.rt.Call(&stateRequest{}).(*stateAnswer).session }

// State implements [zk.Client].
func (s *Session) State() zk.State { return s.rt.Call(&stateRequest{}).(*stateAnswer).state }

// Lost implements [zk.Client].
func (s *Session) Lost() zk.Source { return s.lost }

// Disconnected implements [zk.Client].
func (s *Session) Disconnected() zk.Source { return s.disconnected }

// Close implements [zk.Client].
func (s *Session) Close() error {
	_, err := s.sendWithoutSlot(&wire.CloseRequest{}, 0)
	return err
}
