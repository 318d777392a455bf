package follow

import (
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// droppingProxy returns a server that forwards to s, but drops the first connection after a client has joined the queue. If
// fails is set, it first closes the established connections, as a server does that loses its quorum.
func (s server) droppingProxy(t *testing.T, fails bool) server {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var connections sync.WaitGroup
	t.Cleanup(func() { l.Close(); connections.Wait() })
	var dropsNext atomic.Bool
	unchanged := func(body []byte, _ int32, _ zk.Request) []byte { return body }
	noteCreate := func(f *frame) {
		if f.answers(zk.OpCreate, "/lock-") {
			dropsNext.Store(true)
		}
	}
	connections.Go(func() {
		var established []net.Conn
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			if !dropsNext.Swap(false) {
				established = append(established, client)
				connections.Go(func() {
					defer client.Close()
					s.forward(client, unchanged, noteCreate)
				})
				continue
			}
			if fails {
				for _, c := range established {
					c.Close()
				}
			}
			client.Close()
		}
	})
	return server(l.Addr().String())
}

// testConnectionLimit checks that a dropped connection is blamed on the limit only while the server serves the others.
func (s server) testConnectionLimit(t *testing.T) {
	rec := simulate(t, "queue-unchecked", twoHolders)

	_, err := s.droppingProxy(t, false).try(t.Context(), rec)
	limit, isLimit := errors.AsType[*zkclient.LimitError](err)
	if !isLimit || limit.Setting != zkclient.MaxClientCnxns || errors.As(err, new(*ServerError)) {
		t.Errorf("a server at its limit gives %v, want a LimitError for %s", err, zkclient.MaxClientCnxns)
	}

	_, err = s.droppingProxy(t, true).try(t.Context(), rec)
	if errors.As(err, new(*zkclient.LimitError)) || !errors.As(err, new(*ServerError)) {
		t.Errorf("a server that fails gives %v, want a ServerError", err)
	}
}
