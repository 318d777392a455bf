// This is the lock of SharedHandle.java. Its clients share a connection, and it has no background task. It also swallows errors,
// and hangs after an expiry.
package main

import (
	"io"
	"log"
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"
)

const line = "/line"

var handle atomic.Pointer[zk.Conn] // each new lock replaces it

type lock struct{ ticket string }

func (l *lock) enter() error {
	open := zk.WorldACL(zk.PermAll)
	exists, _, err := handle.Load().Exists(line)
	if err == nil && !exists {
		_, err = handle.Load().Create(line, nil, 0, open)
	}
	if err != nil {
		return err
	}
	if l.ticket, err = handle.Load().Create(line+"/t-", nil, zk.FlagEphemeral|zk.FlagSequence, open); err != nil {
		return err
	}
	for {
		ahead, err := l.ahead()
		if err != nil || ahead == "" {
			return err
		}
		exists, _, events, err := handle.Load().ExistsW(ahead)
		if err != nil {
			return err
		}
		if exists && (<-events).Type != zk.EventNodeDeleted {
			time.Sleep(time.Hour)
		}
	}
}

// ahead returns the ticket before that of l, or "".
func (l *lock) ahead() (ticket string, err error) {
	names, _, err := handle.Load().Children(line)
	for _, name := range names {
		if other := line + "/" + name; other < l.ticket {
			ticket = max(ticket, other)
		}
	}
	return ticket, err
}

func (l *lock) leave() error {
	if err := handle.Load().Delete(l.ticket, -1); err != nil {
		return err
	}
	handle.Load().Close()
	return nil
}

func main() {
	serve(func(address string) (client, error) {
		conn, _, err := zk.Connect([]string{address, address, address}, 5*time.Second, zk.WithLogger(log.New(io.Discard, "", 0)))
		if err != nil {
			return client{}, err
		}
		handle.Store(conn)
		l := new(lock)
		acquire := func() error {
			l.enter() // swallows the error
			return nil
		}
		return client{acquire: acquire, release: l.leave}, nil
	})
}
