// Package zktrace converts ZooKeeper messages to trace messages. Simulated and real runs both use it, so their traces
// and counts are comparable.
package zktrace

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// Op returns the trace operation under which op is counted.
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

// class returns the trace classes of a request and its reply. The classes distinguish a lock's own requests from
// session maintenance, such as pings and the restoration of watches.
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

// RequestTag returns the tag under which a request is counted.
func RequestTag(r zk.Request) trace.Tag {
	op := r.Op()
	request, _ := class(op)
	return trace.Tag{Class: request, Op: countedOp(op)}
}

// countedOp is like [Op], but returns NoOp for ping and closeSession requests, which are not counted as operations.
func countedOp(op zk.Op) trace.Op {
	if op == zk.OpPing || op == zk.OpCloseSession {
		return trace.NoOp
	}
	return Op(op)
}

// Request returns the trace message for a request.
func Request(r zk.Request) trace.Msg {
	tag := RequestTag(r)
	m := trace.Msg{Class: tag.Class, Op: tag.Op, Path: path(r)}
	m.SetVersion(wire.VersionOf(r))
	switch r := r.(type) {
	case *zk.CreateRequest:
		m.Mode, m.Append = Mode(r.Mode), r.Mode.IsSequential()
		if r.Mode.IsTTL() {
			m.Number = r.TTL
		}
		if len(r.Data) > 0 {
			m.Text = preview(r.Data)
		}
	case *wire.ExistsRequest:
		m.Watch = r.Watch
	case *wire.GetDataRequest:
		m.Watch = r.Watch
	case *wire.GetChildrenRequest:
		m.Watch = r.Watch
	case *wire.AddWatchRequest:
		m.Watch = true
	case *zk.SetDataRequest:
		m.Text = preview(r.Data)
	case *wire.MultiRequest:
		m.Text = formatOps(r.Ops)
	case *wire.MultiReadRequest:
		m.Text = formatOps(r.Ops)
	case *wire.SetWatchesRequest:
		m.Number = int64(len(r.Data) + len(r.Exist) + len(r.Child))
	case *wire.UnknownRequest:
		m.Text = r.Code.String()
	}
	return m
}

// path returns the request's path, or "" if it has none.
func path(r zk.Request) string {
	if path := wire.PathOf(r); path != nil {
		return *path
	}
	return ""
}

// ReplyTag returns the tag under which the reply to a request is counted.
func ReplyTag(r zk.Request, h wire.Header, body zk.Reply) trace.Tag {
	op := r.Op()
	_, reply := class(op)
	return trace.Tag{Class: reply, Op: countedOp(op), Failed: replyError(op, h, body) != zk.OK}
}

// Reply returns the trace message for the reply to a request.
func Reply(r zk.Request, h wire.Header, body zk.Reply) trace.Msg {
	tag := ReplyTag(r, h, body)
	m := trace.Msg{Class: tag.Class, Op: tag.Op, Path: path(r), Zxid: h.Zxid}
	if tag.Failed {
		m.Err = replyError(r.Op(), h, body).Error()
	}
	switch b := body.(type) {
	case *zk.CreateReply:
		m.Text = b.Path
	case *wire.ChildrenReply:
		m.SetChildren(b.Children)
	case *wire.DataReply:
		m.Text = preview(b.Data)
	case *wire.MultiReply:
		if multi, ok := r.(*wire.MultiRequest); ok {
			if i := slices.IndexFunc(b.Results, func(r zk.Result) bool { return r.Err != zk.OK }); i >= 0 && i < len(multi.Ops) {
				m.Text = formatOps(multi.Ops[i : i+1]) // the operation that failed
			}
		}
	}
	return m
}

// Notice returns the trace message for a watch event. Its Op encodes the event type.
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

// Open returns the trace message for a connect request.
func Open(r *wire.ConnectRequest) trace.Msg { return trace.Msg{Class: trace.Open, New: r.Session == 0} }

// Opened returns the trace message for a connect reply. requested is the ID of the session to resume, or 0 for a new
// session.
func Opened(requested int64, r *wire.ConnectReply) trace.Msg {
	m := trace.Msg{Class: trace.Opened, New: requested == 0}
	if r.Session == 0 {
		m.Err = zk.ErrSessionExpired.Error()
	}
	return m
}

// State converts a client's session state to its trace representation.
func State(s zk.State) trace.ConnState {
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

// Mode converts a create mode to its trace representation.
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

// replyError returns the error in a reply. For a multi, that is the error of the operation that failed.
func replyError(op zk.Op, h wire.Header, body zk.Reply) zk.Error {
	multi, ok := body.(*wire.MultiReply)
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

func formatOps(ops []zk.Request) string {
	texts := make([]string, len(ops))
	for i, op := range ops {
		texts[i] = op.Op().String() + " " + path(op)
		if version := wire.VersionOf(op); version != zk.AnyVersion {
			texts[i] += fmt.Sprintf(" version=%d", version)
		}
	}
	return strings.Join(texts, ", ")
}

// maxPreview is the maximum number of bytes of znode data stored in a trace.
const maxPreview = 32

// preview returns data as a quoted string, or "" if it is nil. Data longer than maxPreview bytes is truncated and
// followed by its length.
func preview(data []byte) string {
	if data == nil {
		return ""
	}
	if len(data) > maxPreview {
		return fmt.Sprintf("%q… %d bytes", data[:maxPreview], len(data))
	}
	return fmt.Sprintf("%q", data)
}
