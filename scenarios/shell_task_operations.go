package scenarios

import (
	"cmp"
	"reflect"
	"slices"

	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// An operation is something that a task's step can match: a request that the server answered, a change that the server
// made itself, the end of a session, or a fault. docs/shell.md describes the fields.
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
}

// fields returns the operation's fields by their names in expressions.
func (op operation) fields() map[string]any {
	fields := map[string]any{}
	for field, value := range reflect.ValueOf(op).Fields() {
		fields[field.Tag.Get("expr")] = value.Interface()
	}
	return fields
}

// An operationReader derives operations from the events of a simulated session.
type operationReader struct {
	sequential map[int64]bool // by czxid; a name that merely ends in digits does not count

	cursor     *trace.Cursor
	request    trace.Event // the last request that the server received
	operations []operation
}

// read returns the operations among the events [from, to).
func (r *operationReader) read(t *trace.Trace, from, to int) []operation {
	if r.cursor == nil || r.cursor.Trace() != t {
		r.cursor = t.Cursor()
	}
	r.cursor.Seek(from)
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
	for i, end := range r.operations {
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
			r.operations = append(r.operations, r.describe(trace.Create, c.Key, c.New, requested))
		case c.Old.Version != c.New.Version:
			r.operations = append(r.operations, r.describe(trace.Set, c.Key, c.New, requested))
		}
	}
}

// describe returns an operation on a znode, which is zero if it does not exist. If requested is false, the server acted
// on its own.
func (r *operationReader) describe(kind trace.Op, key trace.ZnodeKey, z trace.Znode, requested bool) operation {
	t := r.cursor.Trace()
	op := operation{Op: kind.String(), Automatic: !requested, Expected: -1, Path: key.Path, Parent: trace.Parent(key.Path),
		Czxid: int(z.Czxid), Version: int(z.Version), Size: int(z.Size),
		Ephemeral: z.Mode == trace.EphemeralZnode, Sequential: r.sequential[z.Czxid]}
	if z.Mode != trace.NoZnode {
		op.Creator = t.Name(z.Maker)
	}
	op.Client = op.Creator
	if requested {
		op.Client = t.Name(r.request.Peer)
		if version, ok := r.request.Msg.Version(); ok {
			op.Expected = int(version)
		}
	}
	var queue []trace.Znode
	for k, other := range r.cursor.State().Znodes {
		if k.Path == "/" || k.Path == "/zookeeper" || zk.Parent(k.Path) != op.Parent {
			continue
		}
		if k != key {
			op.Siblings++
		}
		if other.Mode == trace.EphemeralZnode && r.sequential[other.Czxid] {
			queue = append(queue, other)
		}
	}
	slices.SortFunc(queue, func(a, b trace.Znode) int { return cmp.Compare(a.Czxid, b.Czxid) })
	for _, other := range queue {
		op.Queue = append(op.Queue, t.Name(other.Maker))
		if other.Czxid < z.Czxid {
			op.Ahead++
		}
	}
	return op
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
