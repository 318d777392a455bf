package redisclient

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
)

// subscribe subscribes to the channel "ch" with a client that has no time limits.
func subscribe(t *testing.T, addr string) (*Client, *Subscription) {
	c := New(addr, Options{DialTimeout: -1, ReadTimeout: -1})
	t.Cleanup(func() { c.Close() })
	s, err := c.Subscribe("ch")
	if err != nil {
		t.Fatal(err)
	}
	return c, s.(*Subscription)
}

func publish(t *testing.T, c *Client, message string) {
	t.Helper()
	if reply, err := c.Do("PUBLISH", "ch", message); reply.Int != 1 || err != nil {
		t.Fatalf("%q reached %d subscribers: %v", message, reply.Int, err)
	}
}

func expectMessage(t *testing.T, s *Subscription, want string) {
	t.Helper()
	if err := s.Next(t.Context()); err != nil || s.Message() != want {
		t.Fatalf("received %q, %v; want %q", s.Message(), err, want)
	}
}

// A waiter tries the lock after Next fails. The release may then come before it calls Next again.
func TestMessageAfterDisconnectIsKept(t *testing.T) {
	c, s := subscribe(t, testserver.Redis(t).Addr)
	publish(t, c, "first")
	expectMessage(t, s, "first")
	if _, err := c.Do("CLIENT", "KILL", "TYPE", "pubsub"); err != nil {
		t.Fatal(err)
	}
	if err := s.Next(t.Context()); !errors.Is(err, io.EOF) || s.Message() != "first" {
		t.Fatalf("after a disconnect, received %q, %v; want EOF and the earlier message", s.Message(), err)
	}
	publish(t, c, "released")
	expectMessage(t, s, "released")
}

func TestNothingIsDeliveredAfterClose(t *testing.T) {
	for name, closeOne := range map[string]func(*Client, *Subscription){
		"subscription": func(_ *Client, s *Subscription) { s.Close() },
		"client":       func(c *Client, _ *Subscription) { c.Close() },
	} {
		c, s := subscribe(t, testserver.Redis(t).Addr)
		publish(t, c, "buffered")
		for !s.conn.Pending() {
			time.Sleep(time.Millisecond)
		}
		closeOne(c, s)
		if err := s.Next(t.Context()); err == nil || s.Message() != "" {
			t.Errorf("after closing the %s, received %q, %v", name, s.Message(), err)
		}
	}
}

// acceptSubscriptions starts a server that answers nothing. It passes on each connection that has sent SUBSCRIBE.
func acceptSubscriptions(t *testing.T) (addr string, conns <-chan net.Conn) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	accepted := make(chan net.Conn)
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			context.AfterFunc(t.Context(), func() { conn.Close() })
			for lines := bufio.NewScanner(conn); lines.Scan(); {
				if strings.TrimSpace(lines.Text()) == "ch" {
					accepted <- conn
					break
				}
			}
		}
	}()
	return l.Addr().String(), accepted
}

// The context ends while the server has not confirmed the new subscription, as if it were paused.
func TestContextEndsReconnection(t *testing.T) {
	const (
		confirmation = "*3\r\n$9\r\nsubscribe\r\n$2\r\nch\r\n:1\r\n"
		message      = "*3\r\n$7\r\nmessage\r\n$2\r\nch\r\n$4\r\nlate\r\n"
	)
	addr, conns := acceptSubscriptions(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	paused := make(chan net.Conn, 1)
	go func() {
		first := <-conns
		io.WriteString(first, confirmation)
		first.Close()
		paused <- <-conns
		cancel()
	}()
	_, s := subscribe(t, addr)
	if err := s.Next(ctx); !errors.Is(err, io.EOF) {
		t.Fatalf("after a disconnect, Next failed with %v, want EOF", err)
	}
	brief, stop := context.WithTimeout(t.Context(), time.Millisecond)
	defer stop()
	if err := s.Next(brief); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("while the server is paused, Next failed with %v, want its deadline", err)
	}
	io.WriteString(<-paused, confirmation+message)
	expectMessage(t, s, "late")
}
