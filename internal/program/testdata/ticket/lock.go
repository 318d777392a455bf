// This lock wins if no lower ticket is listed. If its session expires between two requests, the library opens a new one,
// and the ticket is gone. The argument says in which listings the lock looks for its own ticket: never, first, later or always.
// The suffix "+one-address" keeps the library from opening that session at once. A second argument names a file; see failsOnce.
package main

import (
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

const room = "/tickets"

var checkedListing, hasOneAddress = strings.CutSuffix(os.Args[1], "+one-address")

type turnstile struct {
	conn   *zk.Conn
	ticket string
}

func number(name string) string { return name[strings.LastIndex(name, "-")+1:] }

// failsOnce reports whether to act as if the library had failed a listing. It does so if it can create the given file, and
// thus once in a check.
func failsOnce() bool {
	if len(os.Args) < 3 {
		return false
	}
	f, err := os.OpenFile(os.Args[2], os.O_CREATE|os.O_EXCL, 0o666)
	return err == nil && f.Close() == nil
}

func (t *turnstile) take() error {
	open := zk.WorldACL(zk.PermAll)
	if _, err := t.conn.Create(room, nil, 0, open); err != nil && err != zk.ErrNodeExists {
		return err
	}
	made, err := t.conn.CreateProtectedEphemeralSequential(room+"/t-", nil, open)
	if err != nil {
		return err
	}
	t.ticket = path.Base(made)
	if err = t.await(); err != nil {
		t.giveBack()
	}
	return err
}

func (t *turnstile) await() error {
	for listing := "first"; ; listing = "later" {
		if checkedListing != "never" { // several gaps show that bug, so its check can afford to race with the library
			time.Sleep(10 * time.Millisecond)
		}
		names, _, err := t.conn.Children(room)
		if err != nil {
			return err
		}
		if len(names) == 0 && failsOnce() {
			return zk.ErrConnectionClosed
		}
		checks := checkedListing == listing || checkedListing == "always"
		if checks && !slices.Contains(names, t.ticket) {
			return zk.ErrSessionExpired
		}
		ahead := ""
		for _, name := range names {
			if number(name) < number(t.ticket) && number(name) > number(ahead) {
				ahead = name
			}
		}
		if ahead == "" {
			return nil
		}
		_, _, gone, err := t.conn.GetW(room + "/" + ahead)
		if err == nil {
			err = (<-gone).Err
		}
		if err != nil && err != zk.ErrNoNode {
			return err
		}
	}
}

func (t *turnstile) giveBack() error {
	for {
		if err := t.conn.Delete(room+"/"+t.ticket, -1); err == nil || err == zk.ErrNoNode || err == zk.ErrClosing {
			return nil
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func main() {
	serve(func(address string) (client, error) {
		servers := []string{address, address, address}
		if hasOneAddress {
			servers = servers[:1]
		}
		conn, _, err := zk.Connect(servers, 10*time.Second, zk.WithLogInfo(false))
		t := &turnstile{conn: conn}
		return client{acquire: t.take, release: t.giveBack, close: func() { conn.Close() }}, err
	})
}
