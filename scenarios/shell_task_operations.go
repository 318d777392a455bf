package scenarios

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// An operation is something that a task's step can match: a request that the server answered, a change that the server
// made itself, the end of a session, or a fault. docs/tasks.md describes the fields.
type operation struct {
	Op        string `expr:"op"`
	Client    string `expr:"client"`
	Error     string `expr:"error"`
	Automatic bool   `expr:"automatic"`
	Watch     bool   `expr:"watch"`
	Expected  int    `expr:"expected"`

	// The znode, as the operation left it or as it was before its deletion.
	Path       string `expr:"path"`
	Parent     string `expr:"parent"`
	Czxid      int    `expr:"czxid"`
	Creator    string `expr:"creator"`
	Version    int    `expr:"version"`
	Size       int    `expr:"size"`
	Siblings   int    `expr:"siblings"`
	Ephemeral  bool   `expr:"ephemeral"`
	Sequential bool   `expr:"sequential"`

	Queue    []string `expr:"queue"`
	Ahead    int      `expr:"ahead"`
	Notified []string `expr:"notified"`
	Watchers []string `expr:"watchers"`
	Owned    []string `expr:"owned"`

	// Released task files may have steps with these names, which then hide the field.
	Data        string   `expr:"data" hideable:"true"`
	Previous    string   `expr:"previous" hideable:"true"`
	Depth       int      `expr:"depth" hideable:"true"`
	Place       int      `expr:"place" hideable:"true"`
	Predecessor string   `expr:"predecessor" hideable:"true"`
	Watching    []string `expr:"watching" hideable:"true"`
	Silent      []string `expr:"silent" hideable:"true"`
	Holding     []string `expr:"holding" hideable:"true"`
	Writers     []string `expr:"writers" hideable:"true"`
	Blocker     string   `expr:"blocker" hideable:"true"`
}

// readOps lists the requests that change nothing unless they set a watch.
var readOps = []string{"get", "exists", "get_children", "get_acl", "sync", "other"}

// acts reports whether the operation does more than look.
func (op operation) acts() bool { return op.Watch || !slices.Contains(readOps, op.Op) }

// operationScope returns the fields of an operation as a scope. The names in its Fallback may be hidden.
func operationScope() expression.Scope {
	in := expression.Scope{Values: map[string]any{}, Fallback: map[string]any{}}
	for field, value := range reflect.ValueOf(operation{}).Fields() {
		names := in.Values
		if field.Tag.Get("hideable") != "" {
			names = in.Fallback
		}
		names[field.Tag.Get("expr")] = value.Interface()
	}
	return in
}

// fields returns the operation's fields by their names in expressions.
func (op operation) fields() map[string]any {
	fields := map[string]any{}
	for field, value := range reflect.ValueOf(op).Fields() {
		fields[field.Tag.Get("expr")] = value.Interface()
	}
	return fields
}

// A znodeVersion identifies one version of a znode's data.
type znodeVersion struct {
	czxid   int64
	version int
}

// An operationReader derives operations from the events of a simulated session.
type operationReader struct {
	sequential map[int64]bool   // by czxid; a name that merely ends in digits does not count
	data       map[int64]string // by the zxid of the write
	writers    map[znodeVersion]string

	cursor     *trace.Cursor
	request    trace.Event             // the last request that the server received
	watches    map[trace.WatchKey]bool // before the command
	operations []operation
}

// read returns the operations among the events [from, to).
func (r *operationReader) read(t *trace.Trace, from, to int) []operation {
	if r.cursor == nil || r.cursor.Trace() != t {
		r.cursor = t.Cursor()
	}
	r.cursor.Seek(from)
	r.watches = maps.Clone(r.cursor.State().Watches)
	r.request, r.operations = trace.Event{N: t.Len()}, nil
	for range to - from {
		e, _ := r.cursor.Next()
		switch m := &e.Msg; {
		case e.Kind == trace.Fault && !e.Fault.Needs(fault.Sessions):
			r.operations = append(r.operations, operation{Op: e.Fault.String(), Client: t.Name(e.Node), Expected: -1})
		case e.Kind == trace.Recv && m.Class == trace.Request:
			r.request = *e
		case e.Kind != trace.Send:
		case m.Class == trace.Notice:
			r.addNotification(t.Name(e.Peer), m)
		case m.Class == trace.Reply && (m.Err != "" || !slices.Contains(writeOps, m.Op)):
			key := trace.ZnodeKey{Server: e.Node, Path: m.Path}
			op := r.describe(m.Op, key, r.cursor.State().Znodes[key], true)
			op.Error = m.Err
			op.Watch = r.request.Msg.Watch && m.Op != trace.AddWatch && (m.Err == "" || m.Op == trace.Exists)
			r.operations = append(r.operations, op)
		}
		for _, change := range e.Changes {
			r.addChange(change, e.N == r.request.N || e.Kind == trace.Send && e.Cause == r.request.N)
		}
	}
	silent := r.silentClients()
	for i, end := range r.operations {
		r.operations[i].Silent = silent
		if end.Op != "close" && end.Op != "expire" {
			continue
		}
		for _, op := range r.operations {
			if op.Automatic && op.Ephemeral && op.Client == end.Client {
				r.operations[i].Owned = append(r.operations[i].Owned, op.Path)
			}
		}
	}
	return r.operations
}

// silentClients returns the clients with an open session for which the server gets no heartbeats.
func (r *operationReader) silentClients() (names []string) {
	state := r.cursor.State()
	for id, session := range state.Sessions {
		if session.State != trace.SessionOpen || session.Client == trace.NoNode {
			continue
		}
		if p := state.Procs[session.Client]; p.Health != trace.Alive || p.Session != id || r.isCut(session.Client) {
			names = append(names, r.cursor.Trace().Name(session.Client))
		}
	}
	slices.Sort(names)
	return names
}

// isCut reports whether a client is partitioned from the server.
func (r *operationReader) isCut(client trace.Node) bool {
	return r.cursor.State().Links[trace.NewLinkKey(client, r.server())].Partitioned
}

func (r *operationReader) server() trace.Node {
	return trace.Node(slices.IndexFunc(r.cursor.Trace().Nodes, func(n trace.NodeInfo) bool { return n.Serves() }))
}

// idleSleep returns the operation for a sleep in which nothing happened, or none if the server was not running. Only
// mistakes can match it.
func (r *operationReader) idleSleep() []operation {
	if r.cursor.State().Procs[r.server()].Health != trace.Alive {
		return nil
	}
	return []operation{{Op: "sleep", Expected: -1, Silent: r.silentClients()}}
}

// writeOps lists the requests that are described by the changes that they make, if they succeed.
var writeOps = []trace.Op{trace.Create, trace.Delete, trace.Set, trace.Multi}

var sessionEnds = map[trace.SessionState]string{trace.SessionEnded: "close", trace.SessionTimeout: "expire"}

func (r *operationReader) addChange(change trace.Change, requested bool) {
	switch c := change.(type) {
	case *trace.SessionChange:
		if op := sessionEnds[c.New.State]; op != "" && c.Old.State != c.New.State {
			r.operations = append(r.operations, operation{Op: op, Client: r.cursor.Trace().Name(c.New.Client), Expected: -1})
		}
	case *trace.ZnodeChange:
		switch {
		case c.New.Mode == trace.NoZnode:
			r.operations = append(r.operations, r.describe(trace.Delete, c.Key, c.Old, requested))
		case c.Old.Mode == trace.NoZnode:
			r.sequential[c.New.Czxid] = requested && r.request.Msg.Append
			r.noteWrite(c.New)
			r.operations = append(r.operations, r.describe(trace.Create, c.Key, c.New, requested))
		case c.Old.Version != c.New.Version:
			r.noteWrite(c.New)
			op := r.describe(trace.Set, c.Key, c.New, requested)
			op.Previous = r.data[c.Old.Mzxid]
			r.operations = append(r.operations, op)
		}
	}
}

// noteWrite records the data and the sender of the last request, which wrote z. A trace has only the beginning of long
// data.
func (r *operationReader) noteWrite(z trace.Znode) {
	quoted, _ := strconv.QuotedPrefix(r.request.Msg.Text)
	r.data[z.Mzxid], _ = strconv.Unquote(quoted)
	r.writers[znodeVersion{z.Czxid, int(z.Version)}] = r.cursor.Trace().Name(r.request.Peer)
}

// describe returns an operation on a znode, which is zero if it does not exist. If requested is false, the server acted
// on its own.
func (r *operationReader) describe(kind trace.Op, key trace.ZnodeKey, z trace.Znode, requested bool) operation {
	t := r.cursor.Trace()
	op := operation{Op: kind.String(), Automatic: !requested, Expected: -1, Path: key.Path, Parent: zk.Parent(key.Path),
		Czxid: int(z.Czxid), Version: int(z.Version), Size: int(z.Size),
		Ephemeral: z.Mode == trace.EphemeralZnode, Sequential: r.sequential[z.Czxid], Depth: strings.Count(strings.TrimSuffix(key.Path, "/"), "/")}
	if z.Mode != trace.NoZnode {
		op.Creator, op.Data = t.Name(z.Creator), r.data[z.Mzxid]
		for version := range op.Version + 1 {
			op.Writers = append(op.Writers, r.writers[znodeVersion{z.Czxid, version}])
		}
	}
	op.Client = op.Creator
	if requested {
		op.Client = t.Name(r.request.Peer)
		if version, ok := r.request.Msg.Version(); ok {
			op.Expected = int(version)
		}
	}
	for watch, armed := range r.watches {
		if client := r.cursor.State().Client(watch.Session); armed && watch.Path == key.Path {
			op.Watching = append(op.Watching, t.Name(client))
		}
	}
	slices.Sort(op.Watching)
	op.Watching = slices.Compact(op.Watching)
	op.Holding = r.createdBy(op.Client)
	r.addSiblings(&op, key)
	return op
}

// addSiblings sets the fields that describe the other children of the znode's parent.
func (r *operationReader) addSiblings(op *operation, key trace.ZnodeKey) {
	var queue []trace.Znode
	paths := map[int64]string{} // by czxid
	for k, other := range r.cursor.State().Znodes {
		if k.Path == "/" || k.Path == "/zookeeper" || zk.Parent(k.Path) != op.Parent {
			continue
		}
		if k != key {
			op.Siblings++
		}
		if r.sequential[other.Czxid] {
			queue = append(queue, other)
			paths[other.Czxid] = k.Path
		}
	}
	slices.SortFunc(queue, func(a, b trace.Znode) int { return cmp.Compare(a.Czxid, b.Czxid) })
	isPersistent := func(z trace.Znode) bool { return z.Mode != trace.EphemeralZnode }
	if len(queue) > 0 && isPersistent(queue[0]) {
		op.Blocker = paths[queue[0].Czxid]
	}
	queue = slices.DeleteFunc(queue, isPersistent)
	for _, other := range queue {
		op.Queue = append(op.Queue, r.cursor.Trace().Name(other.Creator))
		if int(other.Czxid) < op.Czxid {
			op.Ahead++
		}
	}
	op.Place = slices.Index(op.Queue, op.Client)
	if op.Place > 0 {
		op.Predecessor = paths[queue[op.Place-1].Czxid]
	}
}

// createdBy returns the sorted paths of the existing znodes that a client created.
func (r *operationReader) createdBy(client string) (paths []string) {
	for key, z := range r.cursor.State().Znodes {
		if z.Mode != trace.NoZnode && r.cursor.Trace().Name(z.Creator) == client {
			paths = append(paths, key.Path)
		}
	}
	slices.Sort(paths)
	return paths
}

// addNotification attributes a notification to the change that triggered it.
func (r *operationReader) addNotification(client string, m *trace.Msg) {
	for i, op := range slices.Backward(r.operations) {
		own := op.Path == m.Path && op.Op == m.Op.String()
		if !own && (m.Op != trace.GetChildren || op.Parent != m.Path) {
			continue
		}
		if own {
			r.operations[i].Watchers = append(op.Watchers, client)
		}
		if !slices.Contains(op.Notified, client) {
			r.operations[i].Notified = append(op.Notified, client)
		}
		return
	}
}
