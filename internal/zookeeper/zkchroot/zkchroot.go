// Package zkchroot keeps a run on real servers inside one znode.
package zkchroot

import (
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Root is the znode under which a run keeps all its znodes. Clients see paths relative to it.
type Root string

// Resolve converts a client's path to the full path on the servers. A relative path is left for the server to reject, because
// appending it would name a sibling of the root.
func (c Root) Resolve(path string) string {
	switch {
	case path == "/" || path == "":
		return string(c)
	case !strings.HasPrefix(path, "/"):
		return path
	}
	return string(c) + path
}

// ResolvePrefix is like Resolve for the path of a sequential znode, to which the server appends a number.
func (c Root) ResolvePrefix(path string) string {
	if path == "/" || path == "" { // name a child of the root, not a sibling
		return string(c) + "/"
	}
	return c.Resolve(path)
}

// Strip converts a path on the servers to a client's path. A path outside the root is returned unchanged.
func (c Root) Strip(path string) string {
	rest, ok := strings.CutPrefix(path, string(c))
	switch {
	case ok && rest == "":
		return "/"
	case ok && rest[0] == '/':
		return rest
	}
	return path
}

// StripField removes the root from a path in a decoded message, and returns the number of bytes removed.
func (c Root) StripField(path *string) (removed int) {
	before := len(*path)
	*path = c.Strip(*path)
	return before - len(*path)
}

// StripRequest removes the root from the paths of a decoded request, and returns the number of bytes removed.
func (c Root) StripRequest(r zk.Request) (removed int) {
	for _, p := range pathsOf(r) {
		removed += c.StripField(p.path)
	}
	return removed
}

// ResolveRequest adds the root to the paths of a request, and returns a function that restores them.
func (c Root) ResolveRequest(r zk.Request) (restore func()) {
	fields := pathsOf(r)
	original := make([]string, len(fields))
	for i, f := range fields {
		original[i] = *f.path
		if f.isPrefix {
			*f.path = c.ResolvePrefix(*f.path)
		} else {
			*f.path = c.Resolve(*f.path)
		}
	}
	return func() {
		for i, f := range fields {
			*f.path = original[i]
		}
	}
}

// Encode returns the body of the frame for a request whose paths are relative to the root. It modifies r temporarily.
func (c Root) Encode(xid int32, r zk.Request) []byte {
	defer c.ResolveRequest(r)()
	return wire.AppendRequest(nil, xid, r)
}

// A pathField is a path in a request.
type pathField struct {
	path     *string
	isPrefix bool // of a sequential znode
}

func pathsOf(r zk.Request) (fields []pathField) {
	if path := wire.PathOf(r); path != nil {
		create, isCreate := r.(*zk.CreateRequest)
		fields = append(fields, pathField{path, isCreate && create.Mode.IsSequential()})
	}
	switch r := r.(type) {
	case *wire.MultiRequest:
		for _, op := range r.Ops {
			fields = slices.Concat(fields, pathsOf(op))
		}
	case *wire.MultiReadRequest:
		for _, op := range r.Ops {
			fields = slices.Concat(fields, pathsOf(op))
		}
	case *wire.GetEphemeralsRequest:
		fields = append(fields, pathField{path: &r.Prefix})
	case *wire.SetWatchesRequest:
		for _, paths := range [][]string{r.Data, r.Exist, r.Child, r.Persistent, r.Recursed} {
			for i := range paths {
				fields = append(fields, pathField{path: &paths[i]})
			}
		}
	}
	return fields
}

// StripReply removes the root from the paths of a decoded reply, and returns the number of bytes removed.
func (c Root) StripReply(r zk.Reply) (removed int) {
	switch r := r.(type) {
	case *zk.CreateReply:
		removed = c.StripField(&r.Path)
	case *wire.SyncReply:
		removed = c.StripField(&r.Path)
	case *wire.EphemeralsReply:
		for i := range r.Paths {
			removed += c.StripField(&r.Paths[i])
		}
	case *wire.MultiReply:
		for i := range r.Results {
			removed += c.StripReply(r.Results[i].Reply)
		}
	}
	return removed
}
