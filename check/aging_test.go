package check

import (
	"fmt"
	"testing"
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
