// Package zktrace converts ZooKeeper messages to trace messages. Simulated and real runs both use
// it, so their traces and counts are comparable.
package zktrace

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/trace"
	"lockstep/zk"
)

// Op is what an operation is called in counts.
func Op(op zk.Op) trace.Op {
	switch op {
	case zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL:
		return trace.Create
	case zk.OpDelete:
		return trace.Delete
	case zk.OpExists:
		return trace.Exists
	case zk.OpGetData:
		return trace.Get
	case zk.OpSetData:
		return trace.Set
	case zk.OpGetChildren, zk.OpGetChildren2:
		return trace.GetChildren
	case zk.OpGetACL:
		return trace.GetACL
	case zk.OpSetACL:
		return trace.SetACL
	case zk.OpSync:
		return trace.Sync
	case zk.OpCheck:
		return trace.Check
	case zk.OpMulti, zk.OpMultiRead:
		return trace.Multi
	case zk.OpAddWatch:
		return trace.AddWatch
	case zk.OpRemoveWatches:
		return trace.RemoveWatches
	case zk.OpSetWatches, zk.OpSetWatches2:
		return trace.SetWatches
	case zk.OpAuth:
		return trace.Auth
	}
	return trace.Other
}

// class tells a lock's own requests from what its client library sends by itself.
func class(op zk.Op) (request, reply trace.Class) {
	switch op {
	case zk.OpPing:
		return trace.Ping, trace.Pong
	case zk.OpCloseSession:
		return trace.Close, trace.Closed
	case zk.OpSetWatches, zk.OpSetWatches2, zk.OpAuth:
		return trace.Upkeep, trace.UpkeepDone
	}
	return trace.Request, trace.Reply
}

// RequestTag is what is counted of a request.
func RequestTag(r zk.Request) trace.Tag {
	op := r.Op()
	request, _ := class(op)
	return trace.Tag{Class: request, Op: countedOp(op)}
}

// countedOp is Op, except for heartbeats and the closing of a session, which are not operations.
func countedOp(op zk.Op) trace.Op {
	if op == zk.OpPing || op == zk.OpCloseSession {
		return trace.NoOp
	}
	return Op(op)
}

// Request describes a request.
func Request(r zk.Request) trace.Msg {
	tag := RequestTag(r)
	m := trace.Msg{Class: tag.Class, Op: tag.Op, Path: path(r)}
	m.SetVersion(zk.VersionOf(r))
	switch r := r.(type) {
	case *zk.CreateRequest:
		m.Mode, m.Append = Mode(r.Mode), r.Mode.IsSequential()
		if len(r.Data) > 0 {
			m.Text = preview(r.Data)
		}
	case *zk.ExistsRequest:
		m.Watch = r.Watch
	case *zk.GetDataRequest:
		m.Watch = r.Watch
	case *zk.GetChildrenRequest:
		m.Watch = r.Watch
	case *zk.AddWatchRequest:
		m.Watch = true
	case *zk.SetDataRequest:
		m.Text = preview(r.Data)
	case *zk.MultiRequest:
		m.Text = operations(r.Ops)
	case *zk.MultiReadRequest:
		m.Text = operations(r.Ops)
	case *zk.SetWatchesRequest:
		m.Number = int64(len(r.Data) + len(r.Exist) + len(r.Child))
	case *zk.UnknownRequest:
		m.Text = r.Code.String()
	}
	return m
}

// path is what a request is about, "" if that is no single path.
func path(r zk.Request) string {
	if path := zk.PathOf(r); path != nil {
		return *path
	}
	return ""
}

// ReplyTag is what is counted of the answer to a request.
func ReplyTag(r zk.Request, h zk.Header, body zk.Reply) trace.Tag {
	op := r.Op()
	_, reply := class(op)
	return trace.Tag{Class: reply, Op: countedOp(op), Failed: failure(op, h, body) != zk.OK}
}

// Reply describes the answer to a request.
func Reply(r zk.Request, h zk.Header, body zk.Reply) trace.Msg {
	tag := ReplyTag(r, h, body)
	m := trace.Msg{Class: tag.Class, Op: tag.Op, Path: path(r), Zxid: h.Zxid}
	if tag.Failed {
		m.Err = failure(r.Op(), h, body).Error()
	}
	switch b := body.(type) {
	case *zk.CreateReply:
		m.Text = b.Path
	case *zk.ChildrenReply:
		m.SetNames(b.Children)
	case *zk.DataReply:
		m.Text = preview(b.Data)
	case *zk.MultiReply:
		if multi, ok := r.(*zk.MultiRequest); ok {
			if i := slices.IndexFunc(b.Results, func(r zk.Result) bool { return r.Err != zk.OK }); i >= 0 && i < len(multi.Ops) {
				m.Text = operations(multi.Ops[i : i+1]) // the one that failed
			}
		}
	}
	return m
}

// Notice describes a watch event: the operation that makes a watch fire so.
func Notice(e zk.Event) trace.Msg {
	m := trace.Msg{Class: trace.Notice, Path: e.Path, Op: trace.Other}
	switch e.Type {
	case zk.EventCreated:
		m.Op = trace.Create
	case zk.EventDeleted:
		m.Op = trace.Delete
	case zk.EventDataChanged:
		m.Op = trace.Set
	case zk.EventChildrenChanged:
		m.Op = trace.GetChildren
	case zk.EventDataWatchRemoved, zk.EventChildWatchRemoved, zk.EventPersistentWatchRemoved:
		m.Op = trace.RemoveWatches
	}
	return m
}

// Open describes the request for a session.
func Open(r *zk.ConnectRequest) trace.Msg { return trace.Msg{Class: trace.Open, New: r.Session == 0} }

// Opened describes the answer to it. asked is the session that was to go on, 0 for a new one.
func Opened(asked int64, r *zk.ConnectReply) trace.Msg {
	m := trace.Msg{Class: trace.Opened, New: asked == 0}
	if r.Session == 0 {
		m.Err = zk.ErrSessionExpired.Error()
	}
	return m
}

// State is a session's state as a client has it.
func State(s zk.State) trace.View {
	switch s {
	case zk.StateConnected:
		return trace.Connected
	case zk.StateExpired:
		return trace.SessionExpired
	case zk.StateClosed:
		return trace.SessionClosed
	}
	return trace.Disconnected
}

// Mode is what kind of znode a create makes.
func Mode(m zk.Mode) trace.ZnodeMode {
	switch {
	case m.IsEphemeral():
		return trace.EphemeralZnode
	case m == zk.Container:
		return trace.ContainerZnode
	case m.IsTTL():
		return trace.TTLZnode
	}
	return trace.PersistentZnode
}

// failure is the error that an answer tells. A multi fails with that of the operation which made
// it fail.
func failure(op zk.Op, h zk.Header, body zk.Reply) zk.Error {
	multi, ok := body.(*zk.MultiReply)
	if !ok || op != zk.OpMulti {
		return h.Err
	}
	for _, r := range multi.Results {
		if r.Err != zk.OK && r.Err != zk.ErrRuntimeInconsistency {
			return r.Err
		}
	}
	return zk.OK
}

func operations(ops []zk.Request) string {
	texts := make([]string, len(ops))
	for i, op := range ops {
		texts[i] = op.Op().String() + " " + path(op)
		if version := zk.VersionOf(op); version != zk.AnyVersion {
			texts[i] += fmt.Sprintf(" version=%d", version)
		}
	}
	return strings.Join(texts, ", ")
}

// maxPreview is how many bytes of data a trace has.
const maxPreview = 32

// preview shows the beginning of data as text.
func preview(data []byte) string {
	if data == nil {
		return ""
	}
	if len(data) > maxPreview {
		return fmt.Sprintf("%q… %d bytes", data[:maxPreview], len(data))
	}
	return fmt.Sprintf("%q", data)
}
