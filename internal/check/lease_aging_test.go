package check

import (
	"fmt"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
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

// Waiting for a crashed holder's timestamp to expire is not a livelock, whatever the timestamp's format.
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
		out := checkText(t, fmt.Sprintf(recipe, format), Workload{}, Options{Budget: oneCrash, Runs: 20})
		if out.Status() != want {
			t.Errorf("%s: %s", format, out.Verdict(out.Plan))
		}
	}
}

// A one-minute hold is safe only if the background task really extends the lease.
func TestLeaseRenewalCommands(t *testing.T) {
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
		p, err := recipePlan(redisRecipe(fmt.Sprintf(body, renewal)), 2)
		if err != nil {
			t.Fatal(err)
		}
		if out := mustCheck(t, p, Workload{Hold: time.Minute}, Options{Runs: -1}); out.Status() != want {
			t.Errorf("%s: %s", renewal, out.Verdict(out.Plan))
		}
	}
}

// With two permits, four clients need only two consecutive holds of 5 s.
func TestOverlappingHoldsCountOnce(t *testing.T) {
	tier.Slow(t)
	const semaphore = `service = "redis"
places = 2
def share(my):
    return 1
def acquire(my):
    pipeline().rpush(my.lock, my.name).pexpire(my.lock, %d).execute()
    while my.name not in lrange(my.lock, 0, 1):
        pause(500)
def release(my):
    if not lrem(my.lock, 1, my.name):
        blpop("never")`
	for ttl, want := range map[int]Status{8000: Fail, 12000: Pass} {
		p, err := recipePlan(fmt.Sprintf(semaphore, ttl), 4)
		if err != nil {
			t.Fatal(err)
		}
		if out := mustCheck(t, p, Workload{}, Options{Runs: -1}); out.Status() != want {
			t.Errorf("%d ms: %s", ttl, out.Verdict(out.Plan))
		}
	}
}

// A lease must cover the hold of 5 s and the sleeps around it, even if the client checks that it is still the owner.
// In the inconclusive cases the lease runs out, but the next client sleeps too long to be harmed within the bounds.
func TestSleepsConsumeLease(t *testing.T) {
	const recipe = `service = "redis"
def acquire(my):
    while True:
        if set(my.lock, my.name, nx = True, px = 7000):
            %s
            if get(my.lock) == my.name:
                return
        pause(500)
def release(my):
    %s
    if get(my.lock) == my.name:
        pause(1000)
        delete(my.lock)`
	for _, c := range []struct {
		before, after string
		want          Status
	}{
		{"pause(500)", "", Pass},
		{"pause(3000)", "", Fail},
		{"pause(1500)", "", Inconclusive},
		{"pause(700); pause(700)", "", Inconclusive},
		{`blpop("none", 3)`, "", Fail},
		{"pause(3000); pexpire(my.lock, 7000)", "", Pass},
		{"", "pause(1500)", Fail},
		{"", "pexpire(my.lock, 7000); pause(1500)", Pass},
	} {
		out := checkText(t, fmt.Sprintf(recipe, c.before, c.after), Workload{}, Options{Runs: -1})
		if out.Status() != c.want {
			t.Errorf("%+v: %s", c, out.Verdict(out.Plan))
		}
	}
}

func TestSleepInTransaction(t *testing.T) {
	tier.Slow(t)
	const recipe = `service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends TIMESTAMPTZ)"
def acquire(my):
    sql("INSERT INTO locks (name) VALUES ('a') ON CONFLICT DO NOTHING")
    taken = 0
    while not taken:
        sql("BEGIN")
        pause(3000)
        taken = sql("UPDATE locks SET owner = ?, ends = now() + %d WHERE ends IS NULL OR ends < clock_timestamp()", my.name)
        sql("COMMIT")
def release(my):
    sql("UPDATE locks SET owner = NULL, ends = NULL WHERE owner = ?", my.name)`
	for lease, want := range map[int]Status{7000: Inconclusive, 12000: Pass} {
		p, err := recipePlan(fmt.Sprintf(recipe, lease), 2)
		if err != nil {
			t.Fatal(err)
		}
		if out := mustCheck(t, p, Workload{}, Options{Runs: -1}); out.Status() != want {
			t.Errorf("%d ms: %s", lease, out.Verdict(out.Plan))
		}
	}
}
