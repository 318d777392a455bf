package realzk

import (
	"strings"

	"lockstep/zk"
	"lockstep/zk/wire"
)

// chroot is the znode under which a run keeps all its znodes. Processes see paths relative to it.
type chroot string

// resolve converts a process's path to the full path on the servers.
func (c chroot) resolve(path string) string {
	if path == "/" {
		return string(c)
	}
	return string(c) + path
}

// strip converts a path on the servers to a process's path. A path outside the chroot is returned unchanged.
func (c chroot) strip(path string) string {
	rest, ok := strings.CutPrefix(path, string(c))
	switch {
	case ok && rest == "":
		return "/"
	case ok && rest[0] == '/':
		return rest
	}
	return path
}

// stripRequest removes the chroot from the paths of a decoded request.
func (c chroot) stripRequest(r zk.Request) { mapPaths(r, c.strip) }

// encode returns the body of the frame for a request whose paths are relative to the chroot. It modifies r temporarily.
func (c chroot) encode(xid int32, r zk.Request) []byte {
	mapPaths(r, c.resolve)
	defer c.stripRequest(r)
	return wire.AppendRequest(nil, xid, r)
}

// mapPaths replaces each path in a request with the result of f.
func mapPaths(r zk.Request, f func(string) string) {
	if path := zk.PathOf(r); path != nil {
		*path = f(*path)
	}
	switch r := r.(type) {
	case *zk.MultiRequest:
		for _, op := range r.Ops {
			mapPaths(op, f)
		}
	case *zk.GetEphemeralsRequest:
		r.Prefix = f(r.Prefix)
	case *zk.SetWatchesRequest:
		for _, paths := range watchLists(r) {
			mapAll(*paths, f)
		}
	}
}

func mapAll(paths []string, f func(string) string) {
	for i := range paths {
		paths[i] = f(paths[i])
	}
}

// stripReply removes the chroot from the paths of a decoded reply.
func (c chroot) stripReply(r zk.Reply) {
	switch r := r.(type) {
	case *zk.CreateReply:
		r.Path = c.strip(r.Path)
	case *zk.SyncReply:
		r.Path = c.strip(r.Path)
	case *zk.EphemeralsReply:
		mapAll(r.Paths, c.strip)
	case *zk.MultiReply:
		for i := range r.Results {
			c.stripReply(r.Results[i].Reply)
		}
	}
}
