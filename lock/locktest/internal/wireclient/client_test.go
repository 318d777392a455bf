package wireclient_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/lock"
	"lockstep/lock/locktest/internal/wireclient"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// takeTurn queues for /lock, and holds it for the given time. It returns the path of its znode.
func takeTurn(f *fixture, env lock.Env, client zk.Client, hold time.Duration) string {
	own := f.create(client, "/lock/"+env.Unique()+"-", zk.EphemeralSequential)
	isEarlier := func(name string) bool { return zk.SequenceNumber(name) < zk.SequenceNumber(own) }
	for {
		names, watch, err := client.ChildrenW("/lock")
		f.check(err)
		if !slices.ContainsFunc(names, isEarlier) {
			break
		}
		env.Wait(watch)
	}
	env.Wait(env.After(hold))
	f.check(client.Delete(own, zk.AnyVersion))
	return own
}

func TestQueueIsRepeatable(t *testing.T) {
	for range 20 {
		inBubble(t, func(f *fixture) {
			f.do(f.open("setup"), func(_ lock.Env, client zk.Client) { f.create(client, "/lock", zk.Persistent) })
			start := time.Now()
			var clients sync.WaitGroup
			for i := range 3 {
				c := f.open("c")
				clients.Go(func() {
					f.do(c, func(env lock.Env, client zk.Client) {
						want(f, "znode", takeTurn(f, env, client, time.Minute), fmt.Sprintf("/lock/c#%d.1-%010d", i+2, i))
						want(f, "time of release", env.Now().Sub(start), time.Duration(i+1)*time.Minute)
					})
				})
				synctest.Wait()
			}
			clients.Wait()
		})
	}
}

func TestQueueInRealTime(t *testing.T) {
	f := newFixture(t)
	f.do(f.open("setup"), func(_ lock.Env, client zk.Client) { f.create(client, "/lock", zk.Persistent) })
	const count, hold = 3, 10 * time.Millisecond
	start := time.Now()
	var clients sync.WaitGroup
	for range count {
		c := f.open("c")
		clients.Go(func() { f.do(c, func(env lock.Env, client zk.Client) { takeTurn(f, env, client, hold) }) })
	}
	clients.Wait()
	if took := time.Since(start); took < count*hold {
		t.Errorf("%d turns of %v took only %v", count, hold, took)
	}
}

func TestRequests(t *testing.T) {
	inBubble(t, func(f *fixture) {
		f.do(f.open("c1"), func(env lock.Env, client zk.Client) {
			f.check(client.AddAuth("digest", []byte("user:password")))
			f.create(client, "/container", zk.Container)
			f.create(client, "/ttl", zk.PersistentTTL, zk.WithTTL(1000))
			watch, err := client.(zk.PersistentWatcher).AddWatch("/ttl", zk.WatchPersistent)
			f.check(err)
			_, err = client.Multi(&zk.CheckRequest{Path: "/container"}, &zk.SetDataRequest{Path: "/ttl", Data: []byte("new")})
			f.check(err)
			env.Wait(watch)
			want(f, "event", watch.Event().Type, zk.EventDataChanged)
			data, _, err := client.Get("/ttl")
			f.check(err)
			want(f, "data", string(data), "new")
			_, err = client.Multi(&zk.CheckRequest{Path: "/ttl", Version: 7})
			want[error](f, "failed multi", err, zk.ErrBadVersion)
			f.check(client.Sync("/"))
			f.check(client.Close())
			want(f, "state", client.State(), zk.StateClosed)
		})
	})
}

func TestWatchSurvivesReconnect(t *testing.T) {
	inBubble(t, func(f *fixture) {
		var isDown atomic.Bool
		c := f.openWith("c1", func() (net.Conn, error) {
			if isDown.Load() {
				return nil, errors.New("refused")
			}
			return f.dial()
		})
		var watch zk.Watch
		f.do(c, func(_ lock.Env, client zk.Client) { _, _, watch, _ = client.ExistsW("/a") })
		isDown.Store(true)
		f.inject(fault.Disconnect, c)
		f.do(f.open("c2"), func(_ lock.Env, client zk.Client) { f.create(client, "/a", zk.Persistent) })
		f.do(c, func(env lock.Env, client zk.Client) {
			want(f, "source while down", env.Wait(watch, client.Disconnected()), client.Disconnected())
			isDown.Store(false)
			env.Wait(watch, env.After(time.Second))
			want(f, "event", watch.Event().Type, zk.EventCreated)
		})
	})
}

func TestLostReply(t *testing.T) {
	inBubble(t, func(f *fixture) {
		c := f.open("c1")
		f.inject(fault.DropReply, c)
		start := time.Now()
		f.do(c, func(_ lock.Env, client zk.Client) {
			_, err := client.Create("/a", nil, zk.Ephemeral)
			want[error](f, "create", err, zk.ErrConnectionLoss)
			stat, _, err := client.Exists("/a")
			f.check(err)
			want(f, "owner", stat.EphemeralOwner, client.Session())
		})
		want(f, "time to reconnect", time.Since(start), 0)
	})
}

func TestSilentServerIsAbandoned(t *testing.T) {
	inBubble(t, func(f *fixture) {
		c := f.open("c1")
		f.inject(fault.Cut, c)
		f.do(c, func(_ lock.Env, client zk.Client) { want[error](f, "sync", client.Sync("/"), zk.ErrConnectionLoss) })
	})
}

func TestMalformedFrameEndsConnection(t *testing.T) {
	inBubble(t, func(f *fixture) {
		near, far := net.Pipe()
		c := f.openWith("c1", dialInOrder(near, f.server.Dial()))
		_, err := far.Write(wire.AppendFrame(nil, []byte{1}))
		f.check(err)
		f.do(c, func(_ lock.Env, client zk.Client) { want(f, "state", client.State(), zk.StateConnected) })
	})
}

func TestExpiryIsFinal(t *testing.T) {
	inBubble(t, func(f *fixture) {
		c := f.open("c1")
		f.inject(fault.Expire, c)
		f.do(c, func(env lock.Env, client zk.Client) {
			want(f, "source", env.Wait(client.Lost(), env.After(time.Second)), client.Lost())
			env.Wait(env.After(time.Hour))
			want[error](f, "sync", client.Sync("/"), zk.ErrSessionExpired)
		})
	})
}

func TestBackgroundTaskRunsBetweenCalls(t *testing.T) {
	inBubble(t, func(f *fixture) {
		c := f.open("c1")
		renewals := 0
		f.do(c, func(env lock.Env, client zk.Client) {
			env.Go("renew", func() {
				for {
					env.Wait(env.Pause(time.Minute))
					f.check(client.Sync("/"))
					renewals++
				}
			})
		})
		time.Sleep(time.Hour + time.Second)
		f.do(c, func(lock.Env, zk.Client) { want(f, "renewals", renewals, 60) })
	})
}

func TestCloseUnwindsTasksAndKeepsSession(t *testing.T) {
	inBubble(t, func(f *fixture) {
		c := f.open("c1")
		var unwound []string
		block := func(env lock.Env, name string) {
			defer func() { unwound = append(unwound, name) }()
			env.Wait(nil)
		}
		result := make(chan error)
		go func() {
			result <- c.Do(func(env lock.Env, client zk.Client) {
				defer client.Delete(f.create(client, "/a", zk.Ephemeral), zk.AnyVersion)
				env.Go("background", func() { block(env, "background") })
				block(env, "main")
			})
		}()
		synctest.Wait()
		c.Close()
		want(f, "unwound tasks", strings.Join(unwound, " "), "main background")
		want(f, "error of Do", <-result, wireclient.ErrClosed)
		synctest.Wait()
		_, exists := f.server.Tree()["/a"]
		want(f, "the ephemeral znode exists", exists, true)
	})
}

func TestCloseDoesNotWaitForPeer(t *testing.T) {
	inBubble(t, func(f *fixture) {
		near, _ := net.Pipe()
		c := f.openWith("c1", dialInOrder(near))
		synctest.Wait()
		start := time.Now()
		c.Close()
		want(f, "time to close", time.Since(start), 0)
		want(f, "error of Do", c.Do(func(lock.Env, zk.Client) {}), wireclient.ErrClosed)
	})
}

func TestClosingSessionAbandonsConnectionAttempt(t *testing.T) {
	inBubble(t, func(f *fixture) {
		near, far := net.Pipe()
		c := f.openWith("c1", dialInOrder(f.server.Dial(), near))
		f.inject(fault.Disconnect, c)
		f.check(far.SetReadDeadline(time.Now().Add(time.Second)))
		f.do(c, func(_ lock.Env, client zk.Client) { f.check(client.Close()) })
		_, err := io.ReadAll(far)
		f.check(err)
	})
}

func BenchmarkClient(b *testing.B) {
	server := newServer(b)
	for b.Loop() {
		c := wireclient.Open("c1", 1, func() (net.Conn, error) { return server.Dial(), nil })
		err := c.Do(func(_ lock.Env, client zk.Client) {
			for range 10 {
				client.Exists("/")
			}
			client.Close()
		})
		if err != nil {
			b.Fatal(err)
		}
		c.Close()
	}
}
