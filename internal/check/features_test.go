package check

import (
	"regexp"
	"slices"
	"time"

	"lockstep/internal/recipe"
)

// A feature is something that real locks have, and that neither breaks a correct lock nor fixes a broken one.
type feature struct {
	name     string
	needs    string // a pattern that a line of the recipe must match, if any
	changes  []rewrite
	suffix   string           // code to append to the recipe
	timeout  time.Duration    // the job's timeout, if any
	services []recipe.Service // the services that have the feature; nil means all

	limitsTime     bool // an acquire can time out
	needsConnected bool // the feature changes what a client does after its connection breaks
	allowsExpiry   bool // despite needsConnected, it is harmless if the session has expired too
}

// These match the lines in which a lock of the corpus waits. The first group is the indentation.
const (
	waitLine    = `^( +)wait\(([\w.]+)\)$`
	pauseLine   = `^( +)pause\(RETRY\)$`
	rowLockLine = `^( +)(sql\("SELECT .* FOR .*)$`
)

const acquireHeader = `^def acquire\(my\):`

var (
	onZooKeeper = []recipe.Service{recipe.ZooKeeper}
	onRedis     = []recipe.Service{recipe.Redis}
	onDatabase  = []recipe.Service{recipe.Database}
)

var failingTimeout = feature{
	name:       "timeout that fails",
	needs:      waitLine,
	changes:    rewrites(waitLine, "${1}if wait($2, timeout = 30000) == None:\n$1    fail(\"timed out\")"),
	limitsTime: true,
}

var falseTimeout = feature{
	name:       "timeout that returns False",
	needs:      waitLine,
	changes:    rewrites(waitLine, "${1}if wait($2, timeout = 30000) == None:\n$1    return False"),
	limitsTime: true,
}

var jobTimeout = feature{
	name:       "job timeout",
	timeout:    30 * time.Second,
	limitsTime: true,
}

var lockTimeout = feature{
	name:       "lock_timeout",
	needs:      rowLockLine,
	changes:    rewrites(rowLockLine, "${1}sql(\"SET lock_timeout = '30s'\")\n$1$2"),
	limitsTime: true,
}

var boundedAttempts = feature{
	name:  "bounded attempts",
	needs: pauseLine,
	changes: rewrites(
		acquireHeader, "def acquire(my):\n    attempts = 0",
		pauseLine, "${1}attempts += 1\n${1}if attempts == 4:\n$1    fail(\"timed out\")\n${1}pause(RETRY)"),
	limitsTime: true,
}

// The wait resumes without another look at the lock, which would fix a missed wakeup.
var acquireDeadline = feature{
	name:  "deadline",
	needs: waitLine + "|" + pauseLine,
	changes: rewrites(
		acquireHeader, "def acquire(my):\n    limit = deadline(30000)",
		waitLine, "${1}while wait($2, timeout = 5000) == None:\n$1    if limit.passed:\n$1        fail(\"timed out\")",
		pauseLine, "${1}pause(RETRY)\n${1}if limit.passed:\n$1    fail(\"timed out\")"),
	limitsTime: true,
}

var openingPause = feature{
	name:    "opening pause",
	changes: rewrites(acquireHeader, "def acquire(my):\n    pause(20)"),
}

var retryWrapper = feature{
	name:    "retry wrapper",
	changes: rewrites(acquireHeader, "def acquire_once(my):"),
	suffix: `def acquire(my):
    for _ in range(3):
        result = attempt(acquire_once, my)
        if result != LOST:
            return result
        pause(100)
    fail(LOST)
`,
	needsConnected: true,
}

var stateListener = feature{
	name: "state listener",
	suffix: `def listen():
    while state() != LOST:
        wait(watch_state())
        print("the state has changed")

def start(my):
    background(listen)
`,
	services: onZooKeeper,
}

// A paused holder cannot step down in time, so the lock still needs fencing.
var stepDown = feature{
	name:    "step down on SUSPENDED",
	changes: rewrites(acquireHeader, "def acquire_unguarded(my):"),
	suffix: `def guard():
    wait(watch_state(SUSPENDED))
    stop()

def acquire(my):
    result = acquire_unguarded(my)
    if result != False and not my.guarded:
        my.guarded = True
        background(guard)
    return result
`,
	services:       onZooKeeper,
	needsConnected: true,
	allowsExpiry:   true,
}

// healthCheck returns a background task that sends a request for as long as the client runs.
func healthCheck(services []recipe.Service, request string) feature {
	return feature{
		name: "health check",
		suffix: `def check_health():
    while True:
        pause(5000)
        ` + request + `

def start(my):
    background(check_health)
`,
		services: services,
	}
}

// featureSets returns each feature alone, and some pairs. A timeout comes first in a pair, so that it applies only to the
// lock's own waits.
func featureSets() [][]feature {
	sets := [][]feature{
		{failingTimeout},
		{falseTimeout},
		{jobTimeout},
		{lockTimeout},
		{boundedAttempts},
		{acquireDeadline},
		{openingPause},
		{retryWrapper},
		{stateListener},
		{stepDown},
		{failingTimeout, openingPause},
		{jobTimeout, openingPause},
		{falseTimeout, retryWrapper},
		{acquireDeadline, stateListener},
		{falseTimeout, stepDown},
	}
	for _, health := range []feature{
		healthCheck(onZooKeeper, `attempt(exists, "/")`),
		healthCheck(onRedis, `attempt(exists, "health")`),
		healthCheck(onDatabase, `catch("in_failed_sql_transaction", attempt, sql, "SELECT 1")`),
	} {
		sets = append(sets, []feature{health}, []feature{failingTimeout, health}, []feature{boundedAttempts, health})
	}
	return sets
}

// isHarmlessIn reports whether the law applies to the feature in a case whose lock uses the given service.
func (f *feature) isHarmlessIn(c *corpusCase, service recipe.Service) bool {
	switch {
	case f.services != nil && !slices.Contains(f.services, service):
		return false
	case f.limitsTime && c.Unlucky:
		return false
	case c.budget == oneExpiry:
		return !f.needsConnected || f.allowsExpiry
	case c.budget == oneLostReply, c.budget == oneLostRequest, c.budget == oneLostConnection:
		return !f.needsConnected
	}
	return true
}

// addTo returns the recipe with the feature, or "" if the recipe has no place for it.
func (f *feature) addTo(text string) string {
	if !regexp.MustCompile("(?m)" + f.needs).MatchString(text) {
		return ""
	}
	for _, c := range f.changes {
		text = c.from.ReplaceAllString(text, c.to)
	}
	return text + "\n" + f.suffix
}
