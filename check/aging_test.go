package check

import (
	"fmt"
	"testing"
	"time"
)

// Three holds of 5 s each must fit into the TTL of a queue, unless the waiters renew it.
func TestTTLAgesWhileClientsWait(t *testing.T) {
	const recipe = `service = "redis"
def acquire(my):
    pipeline().rpush(my.lock, my.name).pexpire(my.lock, %d).execute()
    while lindex(my.lock, 0) != my.name:
        pause(300)
        %s
def release(my):
    if not lrem(my.lock, 1, my.name):
        blpop("never")`
	for _, c := range []struct {
		ttl     int
		renewal string
		want    Status
	}{{7000, "", Fail}, {12000, "", Fail}, {20000, "", Pass}, {7000, "pexpire(my.lock, 7000)", Pass}} {
		out := checkText(t, fmt.Sprintf(recipe, c.ttl, c.renewal), Workload{}, Options{Runs: -1})
		if out.Status() != c.want {
			t.Errorf("%+v: %s", c, out.Verdict(out.Plan))
		}
	}
}

// Waiting for a crashed holder's timestamp is no livelock, however the time is written.
func TestTimestampFormats(t *testing.T) {
	const recipe = `service = "redis"
TAKE = "if tonumber(redis.call('get', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call('set', KEYS[1], ARGV[2]) end"
def stamp(ms):
    return %s
def acquire(my):
    while not eval(TAKE, [my.lock], [stamp(wall_clock()), stamp(wall_clock() + 120000)]):
        pause(5000)
def release(my):
    delete(my.lock)`
	for format, want := range map[string]Status{
		"str(ms / 1000)": Pass, "ms * 1000000": Pass, "ms // 60000": Inconclusive, "ms - 1483228800000": Inconclusive,
	} {
		out := checkText(t, fmt.Sprintf(recipe, format), Workload{}, Options{Budget: crash, Runs: 20})
		if out.Status() != want {
			t.Errorf("%s: %s", format, out.Verdict(out.Plan))
		}
	}
}

// A hold of a minute is safe only if the background task really extends the lease.
func TestWhatRenewsALease(t *testing.T) {
	const body = `def renew():
    pause(3000)
    while eval("local k = KEYS[1] if redis.call('get', k) == ARGV[1] then %s return 1 end", [my.lock], [my.token]):
        pause(3000)
while not take(my):
    pause(500)
background(renew)`
	for renewal, want := range map[string]Status{
		"redis.call('pexpire', k, 10000, 'GT')":                                     Pass,
		"redis.call('pexpire', k, 10000, 'LT')":                                     FencingNeeded,
		"redis.call('pexpire', k, 10000, 'NX')":                                     FencingNeeded,
		"redis.call('set', k, ARGV[1], 'KEEPTTL')":                                  FencingNeeded,
		"redis.call('set', k, ARGV[1], 'KEEPTTL') redis.call('expire', 'x', 10)":    FencingNeeded,
		"redis.call('set', k, ARGV[1], 'KEEPTTL') redis.call('expire', k, 9, 'NX')": FencingNeeded,
		"redis.call('pexpire', k, redis.call('pttl', k))":                           FencingNeeded,
	} {
		p, err := recipePlan(onRedis(fmt.Sprintf(body, renewal)), 2)
		if err != nil {
			t.Fatal(err)
		}
		if out := mustCheck(t, p, Workload{Hold: time.Minute}, Options{Runs: -1}); out.Status() != want {
			t.Errorf("%s: %s", renewal, out.Verdict(out.Plan))
		}
	}
}
