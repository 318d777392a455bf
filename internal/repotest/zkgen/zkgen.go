// Package zkgen generates random ZooKeeper requests for property-based and differential tests.
//
// Paths, versions and identities are drawn from small sets so that requests often interact. Invalid
// paths, modes and ACLs are generated occasionally.
package zkgen

import (
	"strconv"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A Source supplies random choices, for example from a seeded generator, a shrinking generator or a fuzzer's input.
// IntN returns a number in [0, n). Choices are ordered so that 0 is the simplest.
type Source interface{ IntN(n int) int }

// A Gen generates requests.
type Gen struct {
	Source
	// Root is the znode under which all successful writes stay, or "" for no restriction. Reads, and writes that must
	// fail, may use other paths.
	Root string
}

func pick[T any](g Gen, from ...T) T { return from[g.IntN(len(from))] }

// oneIn returns true with probability 1/n. For n > 1, the simplest choice, 0, yields false.
func (g Gen) oneIn(n int) bool { return g.IntN(n) == n-1 }

// Path returns a path under the root. It is occasionally invalid.
func (g Gen) Path() string {
	if g.oneIn(30) {
		return g.Root + pick(g, "", "/a/", "/a//b", "/./a", "/a/..", "/.", "/a\x00", "/a\x01", "/\ue000", "/\ufff5", "/\x7f", "//", "/")
	}
	if g.oneIn(30) {
		return g.Root + pick(g, "/ ", "/a b", "/a.b", "/...", "/é/世界", "/a/世", "/\u00a0", "/"+longName)
	}
	var path strings.Builder
	path.WriteString(g.Root)
	for range pick(g, 1, 1, 1, 1, 2, 2, 3) {
		path.WriteString(g.name())
	}
	return path.String()
}

// name returns a path element from a small set, which includes names of sequential znodes.
func (g Gen) name() string {
	switch g.IntN(8) {
	case 0, 1, 2:
		return "/a"
	case 3, 4:
		return "/b"
	case 5:
		return "/lock-"
	case 6:
		return "/n" + strconv.Itoa(g.IntN(12))
	}
	return "/lock-000000000" + strconv.Itoa(g.IntN(8))
}

const longName = "0123456789-0123456789-0123456789-0123456789-0123456789-0123456789-0123456789-0123456789-0123456789"

// outsidePaths lists paths that lie outside any Gen.Root: invalid paths, the server's own znodes, and a path whose
// parent does not exist. Creating a non-sequential znode fails for all of them.
var outsidePaths = []string{"/", "", "a", "//", "a/b", "/zookeeper", "/zookeeper/config", "/zookeeper/quota", "/zookeeper/",
	"/no/where/at/all", "/\x00"}

// AnyPath returns a path that may be outside the root. Use it only for requests that cannot modify the server's own
// znodes.
func (g Gen) AnyPath() string {
	if g.oneIn(25) {
		return pick(g, outsidePaths...)
	}
	return g.Path()
}

// setPath returns a path for a setData or setACL request. If the path is outside the root, it is one for which the
// request fails.
func (g Gen) setPath() string {
	if g.oneIn(40) {
		return pick(g, "/zookeeper/config", "", "a", "//", "/no/where/at/all")
	}
	return g.Path()
}

// Version returns an expected version, usually [zk.AnyVersion].
func (g Gen) Version() int32 { return pick[int32](g, -1, -1, -1, -1, -1, 0, 1, 2, -2, 1<<31-1, -1<<31) }

// Data returns nil, empty or short data.
func (g Gen) Data() []byte { return pick(g, nil, []byte{}, []byte("x"), []byte("hello")) }

// Credentials for auth requests, and the digest IDs that match the first two.
var (
	credentials = []string{"u:p", "v:q", "w", "x:y:z", ":", "世:界", "q1:1", "q2:2", "q3:3"}
	digests     = []string{"u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=", "v:Mfy8apI9YguGKmh+AxUmAFSwkII="}
)

// ACL returns an ACL, which may be invalid. It is usually [zk.OpenACL].
func (g Gen) ACL() []zk.ACL {
	if !g.oneIn(4) {
		return zk.OpenACL
	}
	if g.oneIn(12) {
		return pick(g, nil, []zk.ACL{})
	}
	acl := []zk.ACL{}
	for range 1 + g.IntN(3) {
		acl = append(acl, g.aclEntry())
	}
	return acl
}

func (g Gen) aclEntry() zk.ACL {
	a := zk.ACL{Perms: pick[zk.Perm](g, zk.PermAll, zk.PermAll, zk.PermRead, zk.PermRead|zk.PermCreate, zk.PermAll&^zk.PermDelete,
		zk.PermAll&^zk.PermRead, zk.PermAdmin, 0, -1, 32)}
	a.Scheme = pick(g, "world", "world", "digest", "digest", "auth", "ip")
	switch a.Scheme {
	case "world":
		a.ID = "anyone"
	case "digest":
		a.ID = pick(g, digests...)
		if g.oneIn(8) {
			a.ID = pick(g, "", "a", "a:b", "a:b:c", "a:", ":a", "a:b:", ":", "::", "a::b")
		}
	case "auth":
		a.ID = pick(g, "", "anyone", "u")
	case "ip":
		a.ID = pick(g, "127.0.0.1", "127.0.0.0/8", "10.0.0.1", "127.0.0.1/0", "127.0.0.1/33", "127.0.0.1/", "1.2.3", "1.2.3.256", "+127.0.0.1", "", "::1")
	}
	if g.oneIn(15) {
		a.Scheme = pick(g, "super", "sasl", "x509", "", "World", "world", "auth")
	}
	return a
}

// Create returns a create request of any kind.
func (g Gen) Create() *zk.CreateRequest {
	c := &zk.CreateRequest{Code: zk.OpCreate}
	c.Mode = pick(g, zk.Persistent, zk.Persistent, zk.Ephemeral, zk.PersistentSequential, zk.EphemeralSequential)
	switch g.IntN(12) {
	case 1, 2, 3, 4:
		c.Code = zk.OpCreate2
	case 5:
		c.Code, c.Mode = zk.OpCreateContainer, pick(g, zk.Container, zk.Container, zk.Persistent, zk.Ephemeral, zk.PersistentSequential,
			zk.EphemeralSequential, zk.PersistentTTL)
	case 6:
		c.Code, c.Mode = zk.OpCreateTTL, pick(g, zk.PersistentTTL, zk.PersistentSequentialTTL, zk.PersistentTTL, zk.Persistent, zk.Ephemeral)
		// Do not generate a negative TTL. With a non-TTL mode, it would stop a real server by throwing an exception in
		// the thread that prepares all requests.
		c.TTL = pick[int64](g, 100_000, 1_000_000, 0, zk.MaxTTL, zk.MaxTTL+1)
	case 7:
		c.Mode = pick[zk.Mode](g, -1, 7, zk.Container, zk.PersistentTTL, zk.PersistentSequentialTTL)
	}
	c.Path, c.Data, c.ACL = g.Path(), g.Data(), g.ACL()
	switch {
	case !c.Mode.IsSequential() && g.oneIn(30):
		c.Path = pick(g, outsidePaths...)
	case c.Mode.IsSequential() && (c.Path == g.Root || c.Path == ""):
		c.Path += "/s-" // otherwise the sequence number would create a sibling of the root
	}
	return c
}

// Write returns a write that may be part of a multi.
func (g Gen) Write() zk.Request {
	switch g.IntN(10) {
	case 6, 7:
		return &zk.DeleteRequest{Path: g.AnyPath(), Version: g.Version()}
	case 8:
		return &zk.SetDataRequest{Path: g.setPath(), Data: g.Data(), Version: g.Version()}
	case 9:
		return &zk.CheckRequest{Path: g.AnyPath(), Version: g.Version()}
	}
	return g.Create()
}

// SetACL returns a setACL request.
func (g Gen) SetACL() *wire.SetACLRequest {
	return &wire.SetACLRequest{Path: g.setPath(), ACL: g.ACL(), Version: g.Version()}
}

// Multi returns a multi request. It keeps the number of operations small, because one failure rolls back all of them.
func (g Gen) Multi() *wire.MultiRequest {
	m := &wire.MultiRequest{Ops: []zk.Request{}}
	for range g.IntN(5) {
		m.Ops = append(m.Ops, g.Write())
	}
	return m
}

func (g Gen) multiRead() *wire.MultiReadRequest {
	m := &wire.MultiReadRequest{Ops: []zk.Request{}}
	for range g.IntN(4) {
		path, watch := g.AnyPath(), g.oneIn(4)
		m.Ops = append(m.Ops, pick[zk.Request](g, &wire.GetDataRequest{Path: path, Watch: watch}, &wire.GetChildrenRequest{Path: path, Watch: watch}))
	}
	return m
}

func (g Gen) paths() []string {
	paths := []string{}
	for range g.IntN(4) {
		paths = append(paths, g.AnyPath())
	}
	return paths
}

// SetWatches returns a setWatches request whose RelativeZxid is lastZxid or up to 19 less.
func (g Gen) SetWatches(lastZxid int64) *wire.SetWatchesRequest {
	s := &wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: lastZxid - int64(g.IntN(20)), Data: g.paths(), Exist: g.paths(), Child: g.paths()}
	if g.IntN(2) == 1 {
		s.Code, s.Persistent, s.Recursed = zk.OpSetWatches2, g.paths(), g.paths()
	}
	return s
}

// Request returns any request that does not end the connection. lastZxid is the server's latest zxid.
func (g Gen) Request(lastZxid int64) zk.Request {
	switch n := g.IntN(100); {
	case n < 40:
		return g.Write()
	case n < 52:
		return g.Multi()
	case n < 75:
		return g.read()
	case n < 79:
		return g.SetACL()
	case n < 92:
		return g.watchRequest(lastZxid)
	case n < 95:
		return &wire.AuthRequest{Scheme: pick(g, "digest", "digest", "ip"), Auth: []byte(pick(g, credentials...))}
	case n < 97:
		return &wire.SyncRequest{Path: g.AnyPath()}
	case n < 98:
		return g.multiRead()
	}
	return pick[zk.Request](g, &wire.PingRequest{}, &wire.WhoAmIRequest{}, &wire.GetEphemeralsRequest{Prefix: g.prefix()},
		&wire.ChildrenNumberRequest{Path: g.AnyPath()})
}

func (g Gen) read() zk.Request {
	path, watch := g.AnyPath(), g.oneIn(3)
	return pick[zk.Request](g, &wire.ExistsRequest{Path: path, Watch: watch}, &wire.GetDataRequest{Path: path, Watch: watch},
		&wire.GetChildrenRequest{Path: path, Watch: watch}, &wire.GetChildrenRequest{Path: path, Watch: watch, WantStat: true},
		&wire.GetACLRequest{Path: path})
}

func (g Gen) watchRequest(lastZxid int64) zk.Request {
	path := g.AnyPath()
	switch g.IntN(8) {
	case 0, 1, 2:
		return &wire.AddWatchRequest{Path: path, Mode: pick[zk.AddWatchMode](g, 0, 1, 0, 1, 0, 1, 7, -1)}
	case 3:
		return &wire.RemoveWatchesRequest{Path: path, Type: pick[zk.WatcherType](g, 1, 2, 3, 3, 4, 5, 0, 6)}
	case 4:
		return &wire.CheckWatchesRequest{Path: path, Type: pick[zk.WatcherType](g, 1, 2, 3, 3, 4, 5, 0, 6)}
	}
	return g.SetWatches(lastZxid)
}

func (g Gen) prefix() string {
	if g.oneIn(3) {
		return pick(g, "", "/", " / ", "a", "/zookeeper", "\x00")
	}
	return g.Root + pick(g, "", "/", "/a", "/lock", "/lock-0000000001")
}
