package zkgen

import (
	"math/rand/v2"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

const testRoot = "/top"

// Every write is either under the root or certain to be rejected.
func TestWritesStayUnderRoot(t *testing.T) {
	g := Gen{rand.New(rand.NewPCG(1, 0)), testRoot}
	for range 100_000 {
		r := g.Request(1000)
		ops := []zk.Request{r}
		if m, ok := r.(*wire.MultiRequest); ok {
			ops = m.Ops
		}
		for _, op := range ops {
			if !staysUnderRoot(op) {
				t.Fatalf("%v %+v", op.Op(), op)
			}
		}
	}
}

func staysUnderRoot(r zk.Request) bool {
	below := func(path string) bool { return path == testRoot || strings.HasPrefix(path, testRoot+"/") }
	switch r := r.(type) {
	case *zk.CreateRequest:
		if r.Mode.IsSequential() { // the sequence number can turn any path into a valid one
			return strings.HasPrefix(r.Path, testRoot+"/")
		}
		return below(r.Path) || !zk.ValidPath(r.Path) || r.Path == "/" || strings.HasPrefix(r.Path, "/zookeeper") || strings.HasPrefix(r.Path, "/no/")
	case *zk.SetDataRequest:
		return below(r.Path) || !zk.ValidPath(r.Path) || r.Path == "/zookeeper/config" || strings.HasPrefix(r.Path, "/no/")
	case *wire.SetACLRequest:
		return below(r.Path) || !zk.ValidPath(r.Path) || r.Path == "/zookeeper/config" || strings.HasPrefix(r.Path, "/no/")
	case *zk.DeleteRequest:
		return below(r.Path) || !zk.ValidPath(r.Path) || r.Path == "/" || strings.HasPrefix(r.Path, "/zookeeper") || strings.HasPrefix(r.Path, "/no/")
	}
	return true
}

// Every opcode and every create mode is generated.
func TestGeneratesAllOpsAndModes(t *testing.T) {
	missing := map[any]bool{}
	for _, op := range []zk.Op{zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL, zk.OpDelete, zk.OpExists, zk.OpGetData,
		zk.OpSetData, zk.OpGetACL, zk.OpSetACL, zk.OpGetChildren, zk.OpGetChildren2, zk.OpSync, zk.OpPing, zk.OpCheck, zk.OpMulti,
		zk.OpMultiRead, zk.OpAddWatch, zk.OpRemoveWatches, zk.OpCheckWatches, zk.OpSetWatches, zk.OpSetWatches2, zk.OpAuth,
		zk.OpGetEphemerals, zk.OpChildrenNumber, zk.OpWhoAmI} {
		missing[op] = true
	}
	for mode := zk.Persistent; mode <= zk.PersistentSequentialTTL; mode++ {
		missing[mode] = true
	}
	g := Gen{rand.New(rand.NewPCG(1, 0)), testRoot}
	for range 5000 {
		r := g.Request(1000)
		delete(missing, r.Op())
		if c, ok := r.(*zk.CreateRequest); ok {
			delete(missing, c.Mode)
		}
	}
	for what := range missing {
		t.Errorf("%v was never generated", what)
	}
}
