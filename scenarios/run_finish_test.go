package scenarios_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/recap"
	"lockstep/scenarios"
	"lockstep/trace"
)

func openWhatIf(t testing.TB, link string) *scenarios.Recording {
	t.Helper()
	rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func playOut(t testing.TB, rec *scenarios.Recording) *scenarios.Recording {
	t.Helper()
	finished, err := rec.Branch(t.Context(), rec.FinishMove(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return finished
}

func playOutSource(t *testing.T, source string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return playOut(t, rec)
}

func endingOf(rec *scenarios.Recording) string { return recap.Ending(rec.Trace, rec.Findings().Ending) }

func TestWhatIfsHaveTheirEndings(t *testing.T) {
	table, err := os.ReadFile("testdata/what-ifs.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		fields := strings.Split(line, "\t")
		t.Run(fields[0], func(t *testing.T) {
			rec := openWhatIf(t, fields[0])
			if got := string(rec.Findings().Ending.Kind); !slices.Contains(strings.Split(fields[1], "|"), got) {
				t.Errorf("the ending is %s, want %s (%s)", got, fields[1], fields[2])
			}
		})
	}
}

// redisLock is a scenario whose holder crashes. Its verb stands for the options of SET.
const redisLock = `
processes: [api, cron]
lock: |
  service = "redis"
  def acquire(my):
      tries = 0
      while not set(my.lock, %s):
          pause(500)
  def release(my):
      delete(my.lock)
script:
  - start: api
  - until: api holds
  - start: cron
  - crash: api
`

const forceAfterManyTries = `pause(500)
          tries += 1
          if tries == 200:
              delete(my.lock)`

func TestWordsOfEndings(t *testing.T) {
	const crashedHolder = "processes: %d\nlock: %s\nscript: [start: all, until: settled, crash: c1]"
	for name, test := range map[string]struct{ source, want string }{
		"ephemeral": {fmt.Sprintf(crashedHolder, 3, "queue"),
			"The lock recovered after c1 crashed, once its session had expired. That took 8 s from c1's last contact, including the wait for the server's next check. c2 and c3 went on to get it."},
		"crash long after a heartbeat": {"processes: 2\nlock: queue\nscript: [wait: 1900ms, start: all, wait: 1900ms, crash: c1]",
			"The lock recovered after c1 crashed, once its session had expired. That took 6.1 s"},
		"forced expiry": {"processes: 2\nlock: queue\nscript: [start: all, until: settled, crash: c1, wait: 1s, expire: c1]",
			"The lock recovered 1 s after c1 crashed, once its session had expired. c2 went on to get it."},
		"persistent": {fmt.Sprintf(crashedHolder, 2, "persistent"), "Blocked forever. The run ended with c2 still waiting. " +
			"c2 waits for lock-node, which c1 left behind. It is persistent, so nothing deletes it."},
		"no waiter": {fmt.Sprintf(crashedHolder, 1, "persistent"),
			"No client is blocked, but the next one might be. c1 left lock-node behind."},
		"crashed waiter": {"processes: 3\nlock: queue\nscript: [start: all, until: settled, release: c1, crash: c2]",
			"The lock recovered after c2 crashed, once its session had expired. That took 8 s"},
		"untested":       {fmt.Sprintf(crashedHolder, 1, "queue"), "No client is blocked, but none tested the lock afterwards."},
		"failed release": {"processes: 2\nlock: herd\nscript: [start: all, until: settled, drop request: c1]", "Blocked forever, unless c1 exits."},
		"long lease":     {fmt.Sprintf(redisLock, "unique(), nx = True, px = 300000"), "The lock recovered 30"},
		"lease of a day": {fmt.Sprintf(redisLock, "unique(), nx = True, px = 86400000"), "The ending is unknown"},
		"taken by force": {strings.Replace(fmt.Sprintf(redisLock, "unique(), nx = True"), "pause(500)", forceAfterManyTries, 1),
			"The lock recovered"},
		"no lease": {fmt.Sprintf(redisLock, "unique(), nx = True"), "Blocked forever."},
		"no token": {fmt.Sprintf(redisLock, `"1", nx = True`), "Blocked forever."},
	} {
		t.Run(name, func(t *testing.T) {
			if got := endingOf(playOutSource(t, test.source)); !strings.HasPrefix(got, test.want) {
				t.Errorf("got  %q\nwant %q", got, test.want)
			}
		})
	}
}

func TestEndingNamesOnlyACrashThatWasInTheWay(t *testing.T) {
	const scenario = "processes: 5\nlock: %s\nscript: [start: c1, until: c1 holds, start: all, wait: 1s, %s, stop: true]"
	for _, test := range []struct{ lock, steps, want string }{
		{"queue", "crash: c1, crash: c5", "after c1 crashed"},
		{"queue", "crash: c5, crash: c1", "after c1 crashed"},
		{"queue", "release: c1, crash: c2, crash: c5", "after c2 crashed"},
		{"queue", "crash: c2, wait: 20s, crash: c1", "after c1 crashed"},
		{"herd", "crash: c1, crash: c5", "after c1 crashed"},
		{"redis", "crash: c1, crash: c5", "after c1 crashed"},
		{"redlock", "crash: c1, crash: c5", "after c1 crashed"},
		{"table-lease", "crash: c1, crash: c5", "after c1 crashed"},
		{"queue", "crash: c1, crash: c2", "without a holder. c3, c4 and c5 went on to get it."},
		{"queue", "crash: c1, wait: 4s, crash: c2", "without a holder. c3, c4 and c5 went on to get it."},
	} {
		if got := endingOf(playOutSource(t, fmt.Sprintf(scenario, test.lock, test.steps))); !strings.Contains(got, test.want) {
			t.Errorf("%s with %s: got %q, want %q", test.lock, test.steps, got, test.want)
		}
	}
}

func TestEndingDoesNotPraiseALockWithAStaleHolder(t *testing.T) {
	const want = "No client is blocked, but c1 was a stale holder"
	for name, rec := range map[string]*scenarios.Recording{
		"stale from the start": openWhatIf(t, "lesson=redlock-pause,edition=2,move=59+do+jump+clock+r1+by+10s,move=60+do+finish"),
		"expired session": playOutSource(t,
			"processes: 2\nlock: queue\nscript: [start: c1, until: c1 holds, pause: c1, wait: 20s, resume: c1, release: c1, wait: 5s, start: c2]"),
	} {
		if got := endingOf(rec); !strings.HasPrefix(got, want) || strings.Contains(got, "went on to get it") {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestEndingListsOnlyTheHoldersAfterTheRecovery(t *testing.T) {
	for want, rec := range map[string]*scenarios.Recording{
		"healed c3's partition. c3 went on to get it.": openWhatIf(t, "lesson=table,edition=2,set=fixed=true,move=26+do+cut+c3,move=27+do+finish"),
		"next check. c4 went on to get it.":            playOutSource(t, "processes: 4\nlock: queue\nscript: [start: all, until: settled, crash: c3, stop: true]"),
	} {
		if got := endingOf(rec); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestEndingDoesNotDependOnTheNumberOfClients(t *testing.T) {
	const scenario = `processes: %d
script: [start: c1, until: c1 holds, start: c2, wait: 1s, crash: c1, stop: true]
lock: |
  def acquire(my):
    for i in range(100000):
      if create("owner", PERSISTENT): return
      departure = watch("owner")
      if departure: %s
    fail("gave up")
  def release(my): delete("owner")`
	for wait, want := range map[string]string{
		"wait(departure)":                  "Blocked forever.",
		"wait(departure, timeout = 30000)": "The ending is unknown",
	} {
		for _, clients := range []int{2, 201} {
			if got := endingOf(playOutSource(t, fmt.Sprintf(scenario, clients, wait))); !strings.HasPrefix(got, want) {
				t.Errorf("%s with %d clients:\ngot  %q\nwant %q", wait, clients, got, want)
			}
		}
	}
}

func TestEndingsOfUsersLocks(t *testing.T) {
	const scenario = "processes: [ann, bob, cy]\nscript: [start: ann, until: ann holds, start: all, wait: 1s, %s: ann, stop: true]\nlock: |%s"
	const boundedTries = `
  service = "redis"
  def acquire(my):
    for i in range(%d):
      if setnx(my.lock, unique()): return
      pause(1000)
    return False
  def release(my): delete(my.lock)`
	for name, test := range map[string]struct{ fault, lock, want string }{
		"every waiter gives up":    {"cut", fmt.Sprintf(boundedTries, 5), "No client is blocked, but none got the lock"},
		"waiters give up too late": {"crash", fmt.Sprintf(boundedTries, 1000), "The ending is unknown"},
		"lease as a timestamp": {"cut", `
  service = "redis"
  def acquire(my):
    while not setnx(my.lock, wall_clock() + 30000):
      v = get(my.lock)
      if v and int(v) < wall_clock() and getset(my.lock, wall_clock() + 30000) == v: return
      pause(1000)
  def release(my): delete(my.lock)`, "Unsafe."},
		"no release": {"crash", `
  service = "database"
  table = "locks (name TEXT PRIMARY KEY)"
  def acquire(my):
    sql("SET lock_timeout = '5s'")
    sql("SELECT pg_advisory_lock(1)")
  def release(my): pass`, "No client is blocked, but the next one might be. bob left"},
		"missed wakeup": {"crash", `
  service = "redis"
  def acquire(my):
    while not set(my.lock, unique(), nx = True, ex = 10): blpop(["q"], timeout = 100)
  def release(my):
    delete(my.lock)
    rpush("q", "x")`, "The lock recovered after 99"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := endingOf(playOutSource(t, fmt.Sprintf(scenario, test.fault, test.lock))); !strings.HasPrefix(got, test.want) {
				t.Errorf("got  %q\nwant %q", got, test.want)
			}
		})
	}
}

func TestEndingsSayWhatCausedThem(t *testing.T) {
	for link, want := range map[string]string{
		"lesson=sorted-by-name,move=39+do+close+c1":                     "The problem began before your move.",
		"lesson=reentrant,move=40+do+pause+c2":                          "Without your move, this run is blocked too. c2's acquire failed.",
		"lesson=watchdog,move=61+do+crash+redis":                        "Blocked until Lockstep restarted redis. c2 was waiting. c2 then got the lock. c1's release failed.",
		"lesson=redis-failover,move=24+do+crash+r2,move=25+do+crash+r1": "Blocked until Lockstep restarted r2.", // which takes over
		"lesson=two-locks,move=66+do+crash+c1":                          "after c1 crashed, once its session had expired",
		"lesson=redlock-error,move=494+do+pause+c1":                     "The lock still worked after Lockstep resumed c1.",
		"lesson=redlock-error,move=494+do+pause+r3":                     "The wait lasted another 8.4 s.",
		"lesson=multi-lock,move=86+do+drop+request+c2":                  "c2 had left left/lock-0 behind.",
		"lesson=redis-semaphore,move=9+do+cut+A":                        "A's acquire failed.",
		"lesson=gc-pause,set=fenced=true":                               "Fencing made that harmless",
	} {
		if got := endingOf(playOut(t, openWhatIf(t, link))); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", link, got, want)
		}
	}
}

func TestSummaryDoesNotEndAPartitionEarly(t *testing.T) {
	rec := playOut(t, openWhatIf(t, "lesson=redis-semaphore,move=9+do+cut+A"))
	got := strings.Join(recap.Background(rec.Trace, rec.Findings()), " ")
	if !strings.Contains(got, "cut A at") || strings.Contains(got, "to 6.000 s") {
		t.Errorf("got %q", got)
	}
}

func TestFinishEndsFaultsInOrder(t *testing.T) {
	rec := playOutSource(t, `
processes: 4
lock: queue
world: {servers: 3}
script:
  - start: all
  - until: settled
  - delay: {node: c4, by: 10ms}
  - crash: zk1
  - crash: c1
  - cut: c2
  - pause: c3
`)
	var got []string
	for c, n := rec.Trace.Cursor(), rec.Moves[0].At; n < rec.Trace.Len(); n++ {
		if e := c.At(n); e.Kind == trace.Fault {
			got = append(got, rec.Trace.FaultOf(&e).String())
		}
	}
	if want := []string{"resume c3", "heal c2", "restart zk1", "delay c4 by 0s"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestUnfinishedAndLocklessRunsHaveNoEnding(t *testing.T) {
	for _, rec := range []*scenarios.Recording{
		openWhatIf(t, "lesson=crash-ephemeral,move=152+do+pause+zk"),
		openWhatIf(t, "lesson=crash-ephemeral,move=152+do+finish,move=160+do+pause+zk"),
		playOut(t, openWhatIf(t, "lesson=barrier")),
	} {
		if f := rec.Findings().Ending; f != nil {
			t.Errorf("the run with the moves %v has the ending %s", rec.Moves, f.Kind)
		}
	}
}

func TestFinishCanBeCancelled(t *testing.T) {
	rec := openWhatIf(t, "lesson=herd,set=n=60,move=30+do+crash+c1")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := rec.Branch(ctx, rec.FinishMove(), func(events int) {
		if events > rec.Trace.Len() {
			cancel()
		}
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

// BenchmarkFinish reports the time to play a queue of 1,000 clients out after a crash, relative to recording the lesson.
func BenchmarkFinish(b *testing.B) {
	const lesson = "lesson=queue,set=n=1000"
	firstHold := openWhatIf(b, lesson).Trace.Summary().Landmarks[0].Event + 1
	crashed := openWhatIf(b, fmt.Sprintf("%s,move=%d+do+crash+c1", lesson, firstHold))
	var recording, finishing time.Duration
	for b.Loop() {
		start := time.Now()
		openWhatIf(b, lesson)
		recording += time.Since(start)
		start = time.Now()
		if served := playOut(b, crashed).Findings().Ending.Served; len(served) != 999 {
			b.Fatalf("%d clients were served", len(served))
		}
		finishing += time.Since(start)
	}
	b.ReportMetric(float64(finishing)/float64(recording), "x-lesson")
}
