// This queue lock leaves its znode behind after a lost message. Its argument adds a bug that needs no fault.
package main

import (
	"errors"
	"os"
	"path"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	bug := os.Args[1]
	serve(func(address string) (client, error) {
		conn, _, err := zk.Connect([]string{address}, 10*time.Second, zk.WithLogInfo(false))
		if err != nil {
			return client{}, err
		}
		open := zk.WorldACL(zk.PermAll)
		conn.Create("/q", nil, 0, open)
		var mine string
		leave := func() error { return conn.Delete(mine, -1) }
		take := func(limit time.Duration) (bool, error) {
			began := time.Now()
			if mine, err = conn.Create("/q/n-", nil, zk.FlagEphemeral|zk.FlagSequence, open); err != nil {
				return false, err
			}
			for {
				names, _, err := conn.Children("/q")
				if err != nil {
					return false, err
				}
				slices.Sort(names)
				at := slices.Index(names, path.Base(mine))
				if at < 0 {
					return false, errors.New("my znode is gone")
				} else if at == 0 {
					return true, nil
				}
				target, nap := "/q/"+names[at-1], limit-time.Since(began)
				switch bug {
				case "herd":
					target = "/q/" + names[0]
				case "spin":
					target = "/" + names[at-1]
				case "deaf":
					nap = 200 * time.Millisecond
				case "barge":
					if nap = min(nap, 200*time.Millisecond); time.Since(began) > 3*time.Second {
						return true, nil
					}
				}
				if nap <= 0 {
					return false, leave()
				}
				there, _, change, err := conn.ExistsW(target)
				if err != nil {
					return false, err
				}
				if there {
					select {
					case <-change:
					case <-time.After(nap):
					}
				}
			}
		}
		acquire := func() error { _, err := take(time.Hour); return err }
		return client{acquire: acquire, tryAcquire: take, release: leave, close: conn.Close}, nil
	})
}
