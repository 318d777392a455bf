package redisclient_test

import (
	"context"
	"errors"
	"math"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/repotest/redisclient"
	"lockstep/internal/repotest/testserver"
)

func TestSubscribeReportsErrorReply(t *testing.T) {
	server := testserver.Redis(t, "user default on nopass ~* resetchannels +@all")
	c := redisclient.New(server.Addr, redisclient.Options{})
	defer c.Close()
	sub, err := c.Subscribe("released")
	if reply, ok := errors.AsType[redis.Error](err); sub != nil || !ok || reply.Code() != "NOPERM" {
		t.Errorf("Subscribe = %v, %v; want a NOPERM error", sub, err)
	}
}

func connect(t *testing.T, addr string, readTimeout time.Duration) *redisclient.Client {
	c := redisclient.New(addr, redisclient.Options{ReadTimeout: readTimeout})
	t.Cleanup(func() { c.Close() })
	return c
}

func mustDo(t *testing.T, c *redisclient.Client, command ...string) redis.Reply {
	t.Helper()
	reply, err := c.Do(command...)
	if err != nil {
		t.Fatalf("%q: %v", command, err)
	}
	return reply
}

func TestLateReplyIsDiscarded(t *testing.T) {
	addr := testserver.Redis(t).Addr
	c := connect(t, addr, 200*time.Millisecond)
	if _, err := c.Do("BLPOP", "list", "0"); !errors.Is(err, redis.ErrTimeout) {
		t.Fatalf("BLPOP failed with %v, want a timeout", err)
	}
	mustDo(t, connect(t, addr, time.Minute), "RPUSH", "list", "late")
	reply, err := c.Do("PING")
	for errors.Is(err, redis.ErrTimeout) { // the machine is busy
		reply, err = c.Do("PING")
	}
	if reply.Text != "PONG" || err != nil {
		t.Errorf("PING returned %v, %v", reply, err)
	}
}

func TestSubscriptionSurvivesCancelAndDisconnect(t *testing.T) {
	c := connect(t, testserver.Redis(t).Addr, time.Minute)
	source, err := c.Subscribe("released")
	if err != nil {
		t.Fatal(err)
	}
	sub := source.(*redisclient.Subscription)
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if err := sub.Next(cancelled); !errors.Is(err, context.Canceled) {
		t.Errorf("Next failed with %v, want cancellation", err)
	}
	mustDo(t, c, "PUBLISH", "released", "first")
	if err := sub.Next(t.Context()); err != nil || sub.Message() != "first" {
		t.Errorf("received %q, %v; want first", sub.Message(), err)
	}

	mustDo(t, c, "CLIENT", "KILL", "TYPE", "pubsub")
	if sub.Next(t.Context()) == nil {
		t.Error("Next did not report the lost connection")
	}
	received := make(chan error)
	go func() { received <- sub.Next(t.Context()) }()
	for mustDo(t, c, "PUBLISH", "released", "second").Int == 0 {
		time.Sleep(time.Millisecond)
	}
	if err := <-received; err != nil || sub.Message() != "second" {
		t.Errorf("received %q, %v; want second", sub.Message(), err)
	}

	c.Close()
	if sub.Next(t.Context()) == nil {
		t.Error("the subscription outlived its client")
	}
	if _, err := c.Do("PING"); !errors.Is(err, redis.ErrConnectionLost) {
		t.Errorf("a closed client failed with %v, want a lost connection", err)
	}
}

func TestUnixSocket(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "s")
	testserver.Redis(t, "unixsocket "+socket)
	if reply := mustDo(t, connect(t, socket, time.Minute), "PING"); reply.Text != "PONG" {
		t.Errorf("PING returned %v", reply)
	}
}

func TestReplyKinds(t *testing.T) {
	c := connect(t, testserver.Redis(t).Addr, time.Minute)
	status := func(text string) redis.Reply { return redis.Reply{Kind: redis.Status, Text: text} }
	array := func(items ...redis.Reply) redis.Reply { return redis.Reply{Kind: redis.Array, Items: items} }
	var null redis.Reply
	for _, step := range []struct {
		command []string
		want    redis.Reply
	}{
		{[]string{"GET", "none"}, null},
		{[]string{"SET", "k", ""}, status("OK")},
		{[]string{"GET", "k"}, redis.Text("")},
		{[]string{"LRANGE", "none", "0", "-1"}, array()},
		{[]string{"BLPOP", "none", "0.01"}, null},
		{[]string{"INCR", "k"}, redis.Fail("ERR value is not an integer or out of range")},
		{[]string{"EVAL", "return {1, false, {err='X y'}, {ok='fine'}, {}}", "0"},
			array(redis.Number(1), null, redis.Fail("X y"), status("fine"), array())},
		{[]string{"SET", "n", "-9223372036854775807"}, status("OK")},
		{[]string{"DECR", "n"}, redis.Number(math.MinInt64)},
		{[]string{"SET", "b", "a\r\n\x00\xff"}, status("OK")},
		{[]string{"GET", "b"}, redis.Text("a\r\n\x00\xff")},
		{[]string{"MULTI"}, status("OK")},
		{[]string{"INCR", "n"}, status("QUEUED")},
		{[]string{"GET", "none"}, status("QUEUED")},
		{[]string{"EXEC"}, array(redis.Number(math.MinInt64+1), null)},
	} {
		if got := mustDo(t, c, step.command...); !reflect.DeepEqual(got, step.want) {
			t.Errorf("%q returned %#v, want %#v", step.command, got, step.want)
		}
	}
}
