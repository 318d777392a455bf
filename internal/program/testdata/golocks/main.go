// This program is compiled with the files of package golocks, and serves the lock that its argument names.
package main

import (
	"context"
	"os"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	samples := slices.Concat(Correct, Mistaken)
	sample := samples[slices.IndexFunc(samples, func(s Sample) bool { return s.Name == os.Args[1] })]
	serve(func(address string) (client, error) {
		conn, _, err := zk.Connect([]string{address, address, address}, 10*time.Second, zk.WithLogInfo(false))
		if err != nil {
			return client{}, err
		}
		lock := sample.New(conn, "/lock")
		tryAcquire := func(timeout time.Duration) (bool, error) {
			ctx, cancel := context.WithTimeout(context.Background(), timeout)
			defer cancel()
			err := lock.Lock(ctx)
			if err != nil && ctx.Err() != nil {
				return false, nil
			}
			return err == nil, err
		}
		acquire := func() error { return lock.Lock(context.Background()) }
		// It has no close, because these locks would retry the requests of a closed connection.
		return client{acquire: acquire, release: lock.Unlock, tryAcquire: tryAcquire}, nil
	})
}
