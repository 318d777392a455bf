package zkserver

import (
	"errors"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/trace"
	"lockstep/zk"
)

// This file makes the changes on the real servers that no client has requested.

// admin returns a session for requests that the trace does not show. It borrows a client's session if there is one, because
// servers limit the connections from one address.
func (p *manualProxy) admin() (sess *realSession, err error) {
	if len(p.open) > 0 {
		return p.open[0], nil
	}
	if p.spare == nil {
		p.spare, err = p.newSession()
	}
	return p.spare, err
}

// closeSpare frees the connection of the admin session, if it has one of its own.
func (p *manualProxy) closeSpare() {
	if p.spare == nil {
		return
	}
	if _, _, err := p.spare.Do(&wire.CloseRequest{}); err != nil {
		p.fail(err)
		return
	}
	p.spare.conn.Disconnect()
	p.spare = nil
}

// adminWrite executes a write in the admin session, and queues its notifications.
func (p *manualProxy) adminWrite(req zk.Request) error {
	admin, err := p.admin()
	if err != nil {
		return err
	}
	hdr, reply, err := p.forward(admin, req)
	if err != nil {
		return err
	}
	p.tree.Apply(zkinfer.Request{By: zkinfer.Client{Node: trace.NoNode}, Req: req, At: -1}, hdr, reply)
	p.collectEvents()
	return nil
}

// stat returns the metadata of a znode, or nil if it does not exist or the servers have failed.
func (p *manualProxy) stat(path string) *zk.Stat {
	admin, err := p.admin()
	if err != nil {
		return nil
	}
	_, reply, err := p.forward(admin, &wire.ExistsRequest{Path: path})
	if err != nil {
		return nil
	}
	return &reply.(*zk.StatReply).Stat
}

// failChange keeps err, unless it is nil, as the failure to change a znode.
func (p *manualProxy) failChange(path string, err error) {
	if err != nil {
		p.fail(withCause(msg.English().T("manual.change", "znode", p.root.Resolve(path)), err))
	}
}

func (p *manualProxy) mkdir(path string) {
	if p.tree.Exists(path) {
		return
	}
	if err := p.adminWrite(zk.NewCreate(path, nil, zk.Persistent, nil, 0)); !errors.Is(err, zk.ErrNodeExists) {
		p.failChange(path, err)
	}
}

func (p *manualProxy) remove(path string) {
	if err := p.adminWrite(&zk.DeleteRequest{Path: path, Version: zk.AnyVersion}); !errors.Is(err, zk.ErrNoAuth) {
		p.failChange(path, err)
	}
}

func (p *manualProxy) sweep() (paths []string) {
	for _, path := range p.tree.EmptyContainers() {
		if stat := p.stat(path); stat == nil || stat.Cversion == 0 {
			continue // it has never had a child
		}
		p.recorder.recordWork(trace.WorkInfo{Kind: trace.ZnodeReaped, Path: path})
		if err := p.adminWrite(&zk.DeleteRequest{Path: path, Version: zk.AnyVersion}); err != nil {
			p.failChange(path, err)
			break
		}
		paths = append(paths, path)
	}
	return paths
}

func (p *manualProxy) skipSequence(path string, next int32) {
	stat := p.stat(path)
	if stat == nil || nextSequence(stat) >= next {
		return
	}
	admin, err := p.admin()
	if err == nil {
		err = p.root.AdvanceSequence(admin, path, int(next-nextSequence(stat)))
	}
	p.failChange(path, err)
	for _, sess := range p.open {
		p.failChange(path, p.hideTemporaryChildren(sess, path))
	}
}

// hideTemporaryChildren drops the notifications about the children that have advanced the sequence number of a znode, and
// restores the watch that they have triggered.
func (p *manualProxy) hideTemporaryChildren(sess *realSession, path string) error {
	if err := sess.catchUp(); err != nil {
		return err
	}
	sess.takeEvents()
	if _, watched := sess.watches.Active()[zkinfer.WatchKey{Path: path, Kind: trace.ChildWatch}]; !watched {
		return nil
	}
	_, _, err := p.forward(sess, &wire.GetChildrenRequest{Path: path, Watch: true})
	return err
}
