// Lockcheck is the program that "lockstep check" runs.
package main

import (
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	serve(func(address string) (client, error) {
		// EDIT: connect one client to address ("host:port") and create your lock.
		conn, _, err := zk.Connect([]string{address}, 10*time.Second, zk.WithLogInfo(false))
		if err != nil {
			return client{}, err
		}
		lock := &exampleLock{conn: conn, dir: "/lock"}
		return client{
			acquire:    lock.Lock,    // EDIT: block until the lock is held.
			release:    lock.Unlock,  // EDIT: release it.
			tryAcquire: lock.TryLock, // EDIT: acquire with a timeout, or delete this line.
			close:      conn.Close,
		}, nil
	})
}
