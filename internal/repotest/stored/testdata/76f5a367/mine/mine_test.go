package mine

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/zktest"
)

func TestTheNextOneTakesOver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		srv := zktest.Start(t)
		lock := func() *zk.Lock {
			conn, _, err := zk.Connect([]string{srv.Addr()}, 10*time.Second, zk.WithDialer(srv.Dial))
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(conn.Close)
			return zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
		}
		holder, next := lock(), lock()
		if err := holder.Lock(); err != nil {
			t.Fatal(err)
		}
		srv.Cut(srv.First("/lock"))
		if err := next.Lock(); err != nil { // replace this with the code under test
			t.Fatal(err)
		}
	})
}
