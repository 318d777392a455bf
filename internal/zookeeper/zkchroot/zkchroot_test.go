package zkchroot

import (
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A lock can send any path, and none may name a znode outside the root.
func TestRequestsStayInsideTheRoot(t *testing.T) {
	const root = Root("/run")
	for _, path := range []string{"/", "", "/a", "/a/", "a", "-x/a", "/../a", "//a", "/run"} {
		for _, mode := range []zk.Mode{zk.Persistent, zk.EphemeralSequential} {
			create := zk.NewCreate(path, nil, mode, nil, 0)
			restore := root.ResolveRequest(&wire.MultiRequest{Ops: []zk.Request{create}})
			created := create.Path
			if mode.IsSequential() {
				created += "0000000000"
			}
			isInside := created == "/run" || strings.HasPrefix(created, "/run/")
			if zk.ValidPath(created) && !isInside {
				t.Errorf("%q in mode %v creates %s", path, mode, created)
			}
			restore()
			if create.Path != path {
				t.Errorf("%q was restored as %q", path, create.Path)
			}
		}
	}
}
