// After one broken connection, a holder of this lock discards its own session, so a second client enters. The argument
// selects a variant: "closes" delivers its close, "lapses" never reconnects, and "steps-down" is like "lapses" but answers holds.
package main

import (
	"errors"
	"os"
	"path"
	"slices"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"
)

var variant = os.Args[1]

// A link throws its session away at the first sign of trouble, and opens another when it is next needed.
type link struct {
	address string
	mu      sync.Mutex
	current *zk.Conn
}

func (l *link) drop(c *zk.Conn) {
	l.mu.Lock()
	if l.current == c {
		l.current = nil
	}
	l.mu.Unlock()
	c.Close() // BUG: a holder's znode goes with the session, and nobody tells the holder
}

func (l *link) get() *zk.Conn {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.current == nil {
		servers := []string{l.address}
		if variant == "closes" {
			servers = []string{l.address, l.address, l.address}
		}
		c, events, _ := zk.Connect(servers, 30*time.Second, zk.WithLogInfo(false))
		for e := range events {
			if e.State == zk.StateHasSession {
				break
			}
		}
		l.current = c
		go func() {
			for e := range events {
				if e.State == zk.StateDisconnected {
					l.drop(c)
					return
				}
			}
		}()
	}
	return l.current
}

func take(c *zk.Conn) (string, error) {
	open := zk.WorldACL(zk.PermAll)
	if variant != "closes" {
		c.Create("/turns", nil, 0, open)
	}
	ticket, err := c.Create("/turns/t", nil, zk.FlagEphemeral|zk.FlagSequence, open)
	if errors.Is(err, zk.ErrNoNode) {
		c.Create("/turns", nil, 0, open) // if this fails, so does the next create
		ticket, err = c.Create("/turns/t", nil, zk.FlagEphemeral|zk.FlagSequence, open)
	}
	for err == nil {
		var line []string
		if line, _, err = c.Children("/turns"); err != nil {
			break
		}
		slices.Sort(line)
		at := slices.Index(line, path.Base(ticket))
		if at < 0 {
			return "", errors.New("the ticket is gone")
		}
		if at == 0 {
			return ticket, nil
		}
		there, _, change, e := c.ExistsW("/turns/" + line[at-1])
		if err = e; there {
			<-change
		}
	}
	return "", err
}

func main() {
	serve(func(address string) (client, error) {
		l, ticket := &link{address: address}, ""
		l.get()
		orDrop := func(c *zk.Conn, err error) error {
			if err != nil {
				l.drop(c)
			}
			return err
		}
		var holds func() bool
		if variant == "steps-down" {
			holds = func() bool {
				l.mu.Lock()
				defer l.mu.Unlock()
				return l.current != nil
			}
		}
		return client{
			holds:   holds,
			acquire: func() (err error) { c := l.get(); ticket, err = take(c); return orDrop(c, err) },
			release: func() error { c := l.get(); return orDrop(c, c.Delete(ticket, -1)) },
			close: func() {
				l.mu.Lock()
				defer l.mu.Unlock()
				if l.current != nil {
					l.current.Close()
				}
			},
		}, nil
	})
}
