package wireclient_test

import (
	"net"
	"testing"
	"testing/synctest"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/lock"
	"lockstep/lock/locktest/internal/wireclient"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A fixture is an in-memory server and its clients.
type fixture struct {
	*testing.T
	server *zkserver.Server
	opened uint64
}

func newServer(t testing.TB) *zkserver.Server {
	server := zkserver.New(zkcore.Options{}, func(string) {})
	t.Cleanup(server.Close)
	return server
}

func newFixture(t *testing.T) *fixture { return &fixture{T: t, server: newServer(t)} }

// inBubble runs a test in virtual time. The bubble fails if a goroutine remains after the clients have been closed.
func inBubble(t *testing.T, test func(f *fixture)) {
	synctest.Test(t, func(t *testing.T) { test(newFixture(t)) })
}

func (f *fixture) dial() (net.Conn, error) { return f.server.Dial(), nil }

// dialInOrder returns a dial function that returns each connection once, and then fails.
func dialInOrder(conns ...net.Conn) func() (net.Conn, error) {
	return func() (net.Conn, error) {
		if len(conns) == 0 {
			return nil, net.ErrClosed
		}
		next := conns[0]
		conns = conns[1:]
		return next, nil
	}
}

func (f *fixture) open(name string) *wireclient.Client { return f.openWith(name, f.dial) }

func (f *fixture) openWith(name string, dial func() (net.Conn, error)) *wireclient.Client {
	f.opened++
	c := wireclient.Open(name, f.opened, dial)
	f.Cleanup(c.Close)
	return c
}

func (f *fixture) do(c *wireclient.Client, task func(lock.Env, zk.Client)) {
	f.Helper()
	f.check(c.Do(task))
}

func (f *fixture) check(err error) {
	f.Helper()
	if err != nil {
		f.Errorf("unexpected error: %v", err)
	}
}

func (f *fixture) create(client zk.Client, path string, mode zk.Mode, opts ...zk.CreateOption) string {
	f.Helper()
	created, err := client.Create(path, nil, mode, opts...)
	f.check(err)
	return created
}

func (f *fixture) inject(kind fault.Kind, c *wireclient.Client) {
	f.Helper()
	var session int64
	f.do(c, func(_ lock.Env, client zk.Client) { session = client.Session() })
	f.check(f.server.Inject(kind, session, 0))
	synctest.Wait()
}

func want[T comparable](f *fixture, what string, got, want T) {
	f.Helper()
	if got != want {
		f.Errorf("%s: got %v, want %v", what, got, want)
	}
}
