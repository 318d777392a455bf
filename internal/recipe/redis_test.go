package recipe_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/redis"
	"lockstep/internal/redis/fakeredis"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const lease = 10 * time.Second

// startRedisClients runs the programs concurrently as clients a, b, …. Each gets a Lock for the key l, on one master
// or, for Redlock, on five.
func startRedisClients(t *testing.T, lockRecipe string, programs ...func(p *fakeredis.Process, l *recipe.Lock)) *sim.World {
	r, ok := recipe.Find(lockRecipe)
	if !ok {
		t.Fatalf("unknown recipe %q", lockRecipe)
	}
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	masters := []trace.Node{trace.Node(len(programs))}
	for r.On == recipe.RedisMasters && len(masters) < 5 {
		masters = append(masters, masters[0]+trace.Node(len(masters)))
	}
	for i, program := range programs {
		w.Add(string(rune('a'+i)), trace.Process, fakeredis.NewProcess(func(p *fakeredis.Process) {
			program(p, r.New(p, locktarget.Target{Name: "l", Redis: p.Redis(), Lease: lease}))
		}, fakeredis.Servers{Masters: masters, Patience: 50 * time.Millisecond}))
	}
	for i, m := range masters {
		w.Add(fmt.Sprint("r", i+1), trace.Server, fakeredis.NewServer(fakeredis.Options{Master: trace.NoNode, Disk: fakeredis.Always}))
		w.Start(m)
	}
	for i := range programs {
		w.Start(trace.Node(i))
	}
	t.Cleanup(w.Close)
	return w
}

func runFor(t *testing.T, w *sim.World, d time.Duration) {
	t.Helper()
	if err := w.RunFor(t.Context(), d); err != nil {
		t.Fatal(err)
	}
}

func injectFault(t *testing.T, w *sim.World, kind fault.Kind) {
	t.Helper()
	if err := w.Inject(fault.Fault{Kind: kind, Node: "a"}); err != nil {
		t.Fatal(err)
	}
}

// storedKeys returns the keys on all masters as sorted "server key" strings.
func storedKeys(w *sim.World) []string {
	var keys []string
	for k := range w.Trace().Head().Keys {
		keys = append(keys, w.Trace().Name(k.Server)+" "+k.Name)
	}
	slices.Sort(keys)
	return keys
}

var redisRecipes = []string{"redis", "redis-naive", "redis-fenced", "redisson", "redlock", "redlock-unchecked"}

// At most one client holds the lock at a time, and no lock key remains at the end.
func TestRedisMutualExclusion(t *testing.T) {
	for _, lockRecipe := range redisRecipes {
		t.Run(lockRecipe, func(t *testing.T) {
			holds, held := 0, 0
			contend := func(p *fakeredis.Process, l *recipe.Lock) {
				for range 3 {
					if err := l.Acquire(); err != nil {
						t.Errorf("acquire: %v", err)
					}
					holds++
					if holds > 1 {
						t.Error("two clients hold the lock")
					}
					p.Wait(p.After(time.Second))
					holds--
					held++
					if err := l.Release(); err != nil {
						t.Errorf("release: %v", err)
					}
					p.Wait(p.After(time.Second))
				}
			}
			w := startRedisClients(t, lockRecipe, contend, contend, contend)
			runFor(t, w, time.Minute)
			if held != 9 {
				t.Errorf("the lock was held %d times, want 9", held)
			}
			if left := slices.DeleteFunc(storedKeys(w), func(k string) bool { return k == "r1 l:fence" }); len(left) > 0 {
				t.Errorf("remaining keys: %q", left)
			}
		})
	}
}

// A client that gives up gets ErrGaveUp and leaves the keys unchanged.
func TestRedisLocksGiveUp(t *testing.T) {
	for _, lockRecipe := range redisRecipes {
		t.Run(lockRecipe, func(t *testing.T) {
			var got error
			w := startRedisClients(t, lockRecipe,
				func(p *fakeredis.Process, l *recipe.Lock) { l.Acquire() },
				func(p *fakeredis.Process, l *recipe.Lock) {
					p.Wait(p.After(time.Second))
					got = l.Acquire(p.After(3 * time.Second))
				})
			runFor(t, w, time.Second)
			before := storedKeys(w)
			runFor(t, w, 5*time.Second)
			if got != recipe.ErrGaveUp || !slices.Equal(storedKeys(w), before) {
				t.Errorf("%v; keys %q, before %q", got, storedKeys(w), before)
			}
		})
	}
}

// If the reply to the first attempt is lost, the client still acquires the lock, and its release leaves no keys behind.
func TestLostReplyToAcquire(t *testing.T) {
	for _, lockRecipe := range []string{"redis", "redisson", "redlock"} {
		t.Run(lockRecipe, func(t *testing.T) {
			var acquired, released error
			left := []string{"not asked"}
			var w *sim.World
			w = startRedisClients(t, lockRecipe, func(p *fakeredis.Process, l *recipe.Lock) {
				acquired = l.Acquire()
				released = l.Release()
				left = storedKeys(w)
			})
			injectFault(t, w, fault.DropReply)
			runFor(t, w, 2*lease)
			if acquired != nil || released != nil || len(left) > 0 {
				t.Errorf("acquire: %v; release: %v; remaining keys: %q", acquired, released, left)
			}
		})
	}
}

// A release succeeds if it was executed but its reply was lost.
func TestLostReplyToRelease(t *testing.T) {
	released := recipe.ErrGaveUp
	w := startRedisClients(t, "redis", func(p *fakeredis.Process, l *recipe.Lock) {
		l.Acquire()
		p.Wait(p.After(time.Second))
		released = l.Release()
	})
	runFor(t, w, 500*time.Millisecond)
	injectFault(t, w, fault.DropReply)
	runFor(t, w, 2*time.Second)
	if released != nil {
		t.Errorf("release: %v", released)
	}
}

// An unrenewed lock expires with its lease, and the holder's release then fails. Redisson renews the lease, so its lock
// expires one lease after the holder crashes.
func TestLeaseExpiryAndRenewal(t *testing.T) {
	for lockRecipe, renewed := range map[string]bool{"redis": false, "redisson": true, "redlock": false} {
		t.Run(lockRecipe, func(t *testing.T) {
			var released error
			w := startRedisClients(t, lockRecipe, func(p *fakeredis.Process, l *recipe.Lock) {
				l.Acquire()
				p.Wait(p.After(3 * lease))
				released = l.Release()
				l.Acquire()
			})
			runFor(t, w, lease+time.Second)
			if held := len(storedKeys(w)) > 0; held != renewed {
				t.Errorf("after one lease, held = %v, want %v", held, renewed)
			}
			runFor(t, w, 3*lease)
			if want := map[bool]error{false: recipe.ErrNotHeld}[renewed]; fmt.Sprint(released) != fmt.Sprint(want) {
				t.Errorf("release: %v, want %v", released, want)
			}
			injectFault(t, w, fault.Crash)
			runFor(t, w, lease+time.Second)
			if left := storedKeys(w); len(left) > 0 {
				t.Errorf("one lease after the holder crashed, keys = %q", left)
			}
		})
	}
}

// A Redisson lock is reentrant, and is held until every acquire has been released. A hold that expired while the client
// was paused does not count, and the next hold is renewed like the first.
func TestRedissonIsReentrant(t *testing.T) {
	var released []error
	release := func(l *recipe.Lock) { released = append(released, l.Release()) }
	w := startRedisClients(t, "redisson", func(p *fakeredis.Process, l *recipe.Lock) {
		l.Acquire()
		l.Acquire()
		release(l)
		p.Wait(p.After(2 * lease))
		release(l)
		release(l)

		l.Acquire()
		p.Wait(p.After(5 * lease)) // the lock expires during a pause
		l.Acquire()
		p.Wait(p.After(2 * lease))
		release(l)
	})
	runFor(t, w, 2*lease-time.Second)
	if keys := storedKeys(w); !slices.Equal(keys, []string{"r1 l"}) {
		t.Errorf("after two acquires and one release, keys = %q", keys)
	}
	runFor(t, w, 2*lease)
	injectFault(t, w, fault.Pause)
	runFor(t, w, 2*lease)
	injectFault(t, w, fault.Resume)
	runFor(t, w, 8*lease)
	want := []error{nil, nil, recipe.ErrNotHeld, nil}
	if fmt.Sprint(released) != fmt.Sprint(want) {
		t.Errorf("\n got %v\nwant %v", released, want)
	}
}

// Redlock reports the lock's validity: the lease minus the time spent acquiring, minus 1 % and 2 ms for clock drift.
func TestRedlockValidityTime(t *testing.T) {
	var reason string
	runFor(t, startRedisClients(t, "redlock", func(_ *fakeredis.Process, l *recipe.Lock) {
		l.Acquire()
		reason = l.Reason()
	}), time.Second)
	if want := "5 of 5 masters granted it, valid for 9888 ms"; reason != want {
		t.Errorf("got %q, want %q", reason, want)
	}
}

// Each acquisition of a fenced lock gets a larger token than all earlier ones.
func TestRedisFencingTokensIncrease(t *testing.T) {
	var tokens []int64
	contend := func(p *fakeredis.Process, l *recipe.Lock) {
		for range 4 {
			l.Acquire()
			tokens = append(tokens, l.Token())
			l.Release()
		}
	}
	runFor(t, startRedisClients(t, "redis-fenced", contend, contend), time.Minute)
	if len(tokens) != 8 || !slices.IsSorted(tokens) || len(slices.Compact(tokens)) != 8 {
		t.Errorf("tokens %v", tokens)
	}
}

// A release is retried until the server is back. Redlock does not retry, and leaves its keys to expire.
func TestReleaseWhileServersAreDown(t *testing.T) {
	for lockRecipe, want := range map[string]error{"redis": nil, "redisson": nil, "redlock": redis.ErrConnectionLost} {
		t.Run(lockRecipe, func(t *testing.T) {
			released := errors.New("not yet")
			w := startRedisClients(t, lockRecipe, func(p *fakeredis.Process, l *recipe.Lock) {
				l.Acquire()
				p.Wait(p.After(2 * time.Second))
				released = l.Release()
			})
			runFor(t, w, time.Second)
			for _, kind := range []fault.Kind{fault.Crash, fault.Restart} {
				for n, info := range w.Trace().Nodes {
					if info.Role == trace.Server {
						if err := w.Inject(fault.Fault{Kind: kind, Node: w.Trace().Name(trace.Node(n))}); err != nil {
							t.Fatal(err)
						}
					}
				}
				runFor(t, w, 2*time.Second)
			}
			if released != want {
				t.Errorf("release: %v, want %v", released, want)
			}
			if left := storedKeys(w); len(left) > 0 != (want != nil) {
				t.Errorf("remaining keys: %q", left)
			}
		})
	}
}
