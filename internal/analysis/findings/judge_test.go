package findings_test

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/scenarios"
)

func record(t *testing.T, source string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(source))
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	return recordScenario(t, s)
}

func recordScenario(t *testing.T, s *scenarios.Scenario) *scenarios.Recording {
	t.Helper()
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// brief returns a line such as "excused exclusion c1 c2 (expiry)" for each finding.
func brief(r *findings.Report) (lines []string) {
	for _, f := range r.Findings {
		line := strings.TrimSpace(fmt.Sprint(f.Status, " ", f.Kind, " ", strings.Join(f.Clients, " ")))
		if f.Excuse != "" {
			line += " (" + string(f.Excuse) + ")"
		}
		lines = append(lines, line)
	}
	return lines
}

// mine returns the sections of a scenario whose lock has the given code, which may use the parts of the built-in queue.
func mine(code string) string {
	const prelude = `
def join(my):
    my.node = create("lock-", EPHEMERAL_SEQUENTIAL)
def ahead(my):
    queue = by_number(children(), "lock-")
    return queue[:queue.index(my.node)]
def turn(my):
    while ahead(my):
        departure = watch(ahead(my)[-1])
        if departure:
            wait(departure)
`
	if !strings.Contains(code, "def release") {
		code += "\ndef release(my):\n    delete(my.node)\n"
	}
	return fmt.Sprintf("lock: mine.star\nscripts: {mine.star: %q}\n", prelude+code)
}

// backgroundRelease returns a release that sends a read and then a call, and waits for neither reply.
func backgroundRelease(call string) string {
	return "def release(my):\n    background(lambda: children())\n    background(lambda: " + call + ")\n"
}

const (
	queueUp       = "start: c1, until: settled, start: c2, until: settled"
	queueUpThree  = queueUp + ", start: c3, until: settled"
	restartHolder = "start: c1, until: c1 holds, crash: c1, restart: c1"
	releaseInPart = "part: One, start: c1, until: c1 holds, release: c1"
	nextReply     = "take: {at: zk, from: c1}, take: {at: c1, from: zk}"
	newSession    = "world: {new_session: true}\n"
	queueCode     = "def acquire(my):\n    join(my)\n    turn(my)\n"
	resources     = "places = 9\nmodes = ['left', 'right', 'left+right', 'a+b']\ndef share(my):\n    return my.mode.split('+')\ndef acquire(my):\n    join(my)\n"
)

var ruleTests = []struct {
	name, scenario string
	want           []string
	sentence       string // a part of the first finding's
}{
	{"clients that take turns", "lock: queue\nprocesses: 2\nscript: [" + queueUp + ", release: c1, until: settled, release: c2]", nil, ""},
	{"a waiter behind a holder", "lock: queue\nprocesses: 2\nscript: [" + queueUp + "]", nil, ""},
	{"a stop during a handover", "lock: queue\nprocesses: 2\nscript: [" + queueUp + ", release: c1, stop: End.]",
		[]string{"undecided progress c2"}, "c2 still waiting"},
	{"a stop before a client takes over its former key", "lock: redis-takeover-atomic\nprocesses: 1\nscript: [" + restartHolder +
		", wait: 100ms, stop: End.]", []string{"undecided progress c1"}, "c1 still waiting"},
	{"a client takes over its former key", "lock: redis-takeover-atomic\nprocesses: 1\nscript: [" + restartHolder + ", until: c1 holds]", nil, ""},
	{"a client polls for its former key without a clock", `lock: |
  service = "redis"
  def acquire(my):
      while not setnx(my.lock, unique()):
          get(my.lock)
          pause(200)
  def release(my):
      delete(my.lock)
` +
		"processes: 1\nscript: [" + restartHolder + ", wait: 100ms, stop: End.]", []string{"violation progress c1"}, ""},

	{"no exclusion", mine("def acquire(my):\n    join(my)") + "processes: 2\nscript: [" + queueUp + "]",
		[]string{"violation exclusion c1 c2"}, "c1 and c2 thought they held"},
	{"an expired holder", "lock: queue\nprocesses: 2\nscript: [" + queueUp + ", cut: c1, until: c2 holds, stop: End.]",
		[]string{"excused exclusion c1 c2 (expiry)"}, ""},
	{"an overlap that begins during an excused one", mine("def acquire(my):\n    join(my)\n    if my.name != 'c3':\n        turn(my)") +
		"processes: 3\nscript: [" + queueUp + ", cut: c1, until: c2 holds, start: c3, until: c3 holds, stop: End.]",
		[]string{"violation exclusion c1 c2 c3", "excused exclusion c1 c2 (expiry)"}, ""},
	{"a holder carries on in a new session", newSession + "lock: queue\nprocesses: 2\nscript: [" + queueUp + ", expire: c1, wait: 5s]",
		[]string{"excused exclusion c1 c2 (expiry)"}, ""},
	{"a holder reenters in a new session", newSession + "lock: reentrant\nprocesses: {c1: [acquire, hold: 4s, acquire, hold], c2: }\nscript: [" +
		queueUp + ", expire: c1, wait: 5s]", []string{"excused exclusion c1 c2 (expiry)"}, ""},
	{"a waiter enters between its sessions", newSession + mine("def acquire(my):\n    join(my)\n    for name in ahead(my):\n        wait(watch(name))") +
		"processes: 2\nscript: [" + queueUp + ", expire: c2, wait: 5s]", []string{"violation exclusion c1 c2"}, ""},
	{"a waiter enters in a new session", newSession + mine("def acquire(my):\n    join(my)\n    for name in ahead(my):\n        wait(watch(name))\n    sync()") +
		"processes: 2\nscript: [" + queueUp + ", expire: c2, wait: 5s]", []string{"violation exclusion c1 c2"}, ""},
	{"a late release admits a third client", newSession + "lock: herd\nprocesses: 3\nscript: [" + queueUp +
		", expire: c1, wait: 5s, release: c1, until: settled, start: c3]", []string{"violation exclusion c2 c3", "excused exclusion c1 c2 (expiry)"}, ""},
	{"a late release makes the holder fail", newSession + "lock: herd\nprocesses: 2\nscript: [" + queueUp +
		", expire: c1, wait: 5s, release: c1, until: settled, release: c2]", []string{"violation error c2", "excused exclusion c1 c2 (expiry)"}, ""},
	{"an operator deletes the holder's znode", "lock: queue\nprocesses: {c1: , c2: , admin: [delete: /lock/lock-0000000000]}\nscript: [" +
		queueUp + ", start: admin, until: c2 holds]", []string{"excused exclusion c1 c2 (deletion)"}, ""},
	{"a rival deletes the holder's znode", mine("def acquire(my):\n    join(my)\n    for name in ahead(my):\n        delete(name)") +
		"processes: 2\nscript: [" + queueUp + "]", []string{"violation exclusion c1 c2"}, ""},
	{"a lease runs out", "lock: redis\nprocesses: 2\nscript: [start: c1, until: c1 holds, pause: c1, start: c2, until: c2 holds, stop: End.]",
		[]string{"excused exclusion c1 c2 (expiry)"}, ""},
	{"a lease without a token runs out",
		`lock: "service = 'redis'\ndef acquire(my):\n    while not set(my.lock, 1, nx = True, px = 2000):\n        pause(100)\ndef release(my):\n    pass"` +
			"\nprocesses: 2\nscript: [start: c1, until: c1 holds, start: c2, until: c2 holds]", []string{"excused exclusion c1 c2 (expiry)"}, ""},
	{"a lease that is a timestamp", "lock: redis-takeover-atomic\nprocesses: 2\nscript: [start: c1, until: c1 holds, start: c2, until: c2 holds]",
		[]string{"undecided exclusion c1 c2"}, ""},
	{"an overlap precedes an excused error", "lock: redis-takeover-atomic\nprocesses: 3\nscript: [drop request: c3, start: c3, until: settled, " +
		"start: c1, until: c1 holds, start: c2, until: c2 holds]", []string{"undecided exclusion c1 c2", "excused error c3 (fault)"}, ""},

	{"one resource", mine(resources) + "processes: {c1: [acquire: left+right, hold], c2: [acquire: right, hold]}\nscript: [" + queueUp + "]",
		[]string{"violation exclusion c1 c2"}, "c1 and c2 both held right"},
	{"a third holder of another resource", mine(resources) +
		"processes: {c1: [acquire: left, hold], c2: [acquire: right, hold], c3: [acquire: left, hold]}\nscript: [" + queueUpThree + "]",
		[]string{"violation exclusion c1 c3"}, "c1 and c3 both held left"},
	{"different resources", mine(resources) + "processes: {c1: [acquire: left, hold], c2: [acquire: right, hold]}\nscript: [" + queueUp + "]", nil, ""},
	{"a resource that was released first", mine(resources) +
		"processes: {c1: [acquire: left, acquire: right, release: left, hold], c2: [acquire: left, hold]}\nscript: [" + queueUp + "]", nil, ""},
	{"a resource whose name has a comma", mine(strings.Replace(resources, "my.mode.split('+')", "[my.mode.replace('+', ', ')]", 1)) +
		"processes: {c1: [acquire: left+right, hold], c2: [acquire: left, hold]}\nscript: [" + queueUp + "]", nil, ""},

	{"a lost update", "lock: queue\nprocesses: 2\njob: [acquire, read, hold, write, release]\nscript: [" + queueUp +
		", pause: c1, until: c2 holds, until: settled, release: c2, until: c2 done, release: c1, resume: c1, wait: 3ms, stop: End.]",
		[]string{"violation lost-update c1 c2", "excused exclusion c1 c2 (expiry)"}, "c1 overwrote a deposit of 20 by c2"},
	{"a token that falls", mine(queueCode+"    my.fence = 5 - int(my.node[-10:])") + "processes: 2\njob: [acquire, read, hold, write, release]\nscript: [" +
		queueUp + ", release: c1]", []string{"violation token-order c2"}, "its fencing token, 4, is lower than an earlier one, 5"},

	{"an error without a fault", mine(queueCode+"def release(my):\n    fail('oops')") + "processes: 1\nscript: [start: c1, until: settled, release: c1]",
		[]string{"violation error c1"}, "oops"},
	{"an error after a lost reply", mine(queueCode) + "processes: 1\nscript: [start: c1, until: settled, drop reply: c1, release: c1]",
		[]string{"excused error c1 (fault)"}, ""},
	{"another client's lost reply excuses nothing", mine(queueCode+"def release(my):\n    fail('oops')") +
		"processes: 2\nscript: [" + queueUp + ", drop reply: c2, release: c1, wait: 1ms, stop: End.]",
		[]string{"violation error c1", "violation progress c2"}, ""},
	{"a recipe's own timeout", mine("def acquire(my):\n    join(my)\n    if ahead(my) and not wait(watch(ahead(my)[-1]), timeout = 500):\n        delete(my.node)\n        fail('timed out')") +
		"processes: 2\nscript: [" + queueUp + ", wait: 1s]", []string{"excused error c2 (timeout)"}, ""},
	{"a deadline of a lock that spins", mine("def acquire(my):\n    end = deadline(1000)\n    while not create('owner', EPHEMERAL):\n        if end.passed:\n            fail('timed out')") +
		"processes: 2\nscript: [start: c1, until: c1 holds, start: c2, wait: 2s]", []string{"excused error c2 (timeout)"}, ""},
	{"a restart excuses nothing", mine(queueCode+"    if my.node.endswith('1'):\n        fail('oops')") +
		"processes: 1\nscript: [start: c1, until: c1 holds, crash: c1, restart: c1]", []string{"violation error c1"}, ""},
	{"recovery", "lock: queue\nprocesses: 1\npromises: [recovery]\nscript: [drop request: c1, start: c1]", []string{"violation error c1"}, ""},
	{"a background task", mine("def monitor():\n    fail('oops')\n"+queueCode+"    background(monitor)") + "processes: 1\nscript: [start: c1]",
		[]string{"violation error c1"}, "A background task of c1 failed"},
	{"a runtime error", mine("def acquire(my):\n    join(my)\n    my.x = [][0]") + "processes: 1\nscript: [start: c1]",
		[]string{"violation runtime-error c1"}, "out of range"},

	{"a release that does nothing", mine(queueCode+"def release(my):\n    pass") + "processes: 2\njob: [acquire, hold, release, wait]\nscript: [" +
		queueUp + ", release: c1]", []string{"violation progress c2"}, "which c1 left behind"},
	{"a deadlock", "lock: queue\nlocks: [a, b]\nprocesses: {c1: [acquire: a, wait: 1s, acquire: b], c2: [acquire: b, wait: 1s, acquire: a]}\nscript: [start: all]",
		[]string{"violation progress c1 c2"}, "deadlock: c1 and c2"},
	{"a partitioned waiter", "lock: queue\nprocesses: 2\nscript: [" + queueUp + ", cut: c2]", []string{"excused progress c2 (fault)"}, ""},
	{"a poller at the deadline", mine("def acquire(my):\n    while True:\n        exists('x')\n        pause(100)") +
		"processes: 1\npromises: [progress]\nscript: [start: c1, wait: 1s, stop: End.]", []string{"violation progress c1"}, ""},
	{"giving up before the deadline", mine(queueCode+"def release(my):\n    pass\ndef give_up(my):\n    delete(my.node)") +
		"processes: 2\njob: [acquire: {within: 1s}, release, wait]\npromises: [progress]\nscript: [" + queueUp + ", wait: 2s]",
		[]string{"violation locked-out c2", "excused error c2 (timeout)"}, "c2 gave up"},
	{"giving up behind a holder", "lock: queue\nprocesses: 2\njob: [acquire: {within: 1s}, hold, release]\npromises: [progress]\nscript: [" + queueUp + ", wait: 2s]",
		[]string{"excused error c2 (timeout)"}, ""},
	{"a server that is down at the deadline", "lock: queue\nprocesses: 2\npromises: [progress]\nscript: [" + queueUp + ", crash: c1, crash: zk, wait: 1s, stop: End.]",
		[]string{"excused progress c2 (fault)"}, ""},
	{"a partitioned reader", "lock: readwrite\nprocesses: 2\njob: [acquire: read, hold]\npromises: [sharing: [c1, c2]]\n" +
		"script: [start: c1, until: c1 holds, cut: c2, start: c2, wait: 1s]", []string{"excused progress c2 (fault)"}, ""},
	{"a writer that wakes two readers", "lock: readwrite\nprocesses: {c1: [acquire: write, hold, release: write], c2: [acquire: read, hold], c3: [acquire: read, hold]}\n" +
		"promises: [no-herd]\nscript: [" + queueUpThree + ", release: c1]", nil, ""},
	{"readers that take turns", "lock: queue\nprocesses: 2\npromises: [sharing: [c1, c2]]\nscript: [" + queueUp + "]",
		[]string{"violation sharing c2 c1"}, "c2 still waiting for c1"},

	{"overtaking", "lock: herd\nprocesses: 3\npromises: [fifo]\nscript: [" + queueUpThree +
		", release: c1, take: {at: zk, from: c1}, take: {at: c3, from: zk}, take: {at: zk, from: c3}, until: c3 holds, release: c3, until: c2 holds]",
		[]string{"violation fifo c3 c2"}, "c3 acquired the lock ahead of c2"},
	{"overtaking when a former session expires", mine("def acquire(my):\n    join(my)\n    if ahead(my):\n        wait(watch(ahead(my)[-1]))") +
		"processes: 3\npromises: [fifo]\nscript: [" + queueUpThree + ", crash: c3, restart: c3, until: c3 holds, release: c1, until: c2 holds]",
		[]string{"violation exclusion c1 c3", "violation fifo c3 c2"}, ""},
	{"a restarted client that resumes its place", "lock: queue-reclaimed\nprocesses: 2\nscript: [" + queueUp + ", crash: c1, restart: c1, until: c2 holds]",
		[]string{"violation exclusion c1 c2"}, ""},
	{"a herd", "lock: children\nprocesses: 3\npromises: [no-herd]\nscript: [" + queueUpThree + ", release: c1]",
		[]string{"violation herd c1 c2 c3"}, "One release by c1 woke c2 and c3"},
	{"polling", mine("def acquire(my):\n    join(my)\n    while ahead(my):\n        pause(300)") +
		"processes: 2\npromises: [no-herd]\nscript: [" + queueUp + ", wait: 1s, stop: End.]", []string{"violation polling c2"}, "repeated getChildren"},
	{"a timer in place of a notification", mine("def acquire(my):\n    join(my)\n    while ahead(my):\n        pause(300)") +
		"processes: 2\npromises: [wakeup]\nscript: [" + queueUp + ", release: c1]", []string{"violation wakeup c2"}, "Only a timer woke c2"},
	{"a queue that keeps every promise", "lock: queue\nprocesses: 3\npromises: [fifo, progress, no-herd, wakeup, recovery, requests: 4]\nscript: [" +
		queueUpThree + ", release: c1, until: settled, release: c2]", nil, ""},
	{"too many requests", "lock: queue\nprocesses: 2\npromises: [requests: 2]\nscript: [" + queueUp + "]", []string{"violation requests c2"}, "limit of 2"},
	{"an invariant", "lock: queue\nprocesses: 1\nalways: [not c1.holds]\nscript: [start: c1]", []string{"violation invariant"}, "not c1.holds"},
	{"an unrelated znode", mine(queueCode+"    delete('config')") +
		"world: {tree: {/lock/config: x}}\nprocesses: 1\npromises: [unrelated-znodes: [/lock/config]]\nscript: [start: c1]",
		[]string{"violation unrelated-znode c1"}, "/lock/config"},
	{"a missing znode", "lock: queue\nprocesses: 1\npromises: [znode: /lock/leader]\nscript: [start: c1]", []string{"violation missing-znode c1"}, "/lock/leader"},
	{"the permits of another recipe", "lock: semaphore\nprocesses: 2\npromises: [permits of: queue]\nscript: [" + queueUp + "]",
		[]string{"violation exclusion c1 c2"}, ""},
	{"a leak in a part", mine(queueCode+"def release(my):\n    pass") + "processes: 1\nscript: [part: One, start: c1, until: c1 holds, release: c1]",
		[]string{"violation leak c1"}, "left its znode"},
	{"a delete behind an answered request is no leak yet", mine(queueCode+backgroundRelease("delete(my.node)")) +
		"processes: 1\njob: [acquire, hold, release, wait]\nscript: [" + releaseInPart + ", " + nextReply + ", stop: End.]", nil, ""},
	{"a rejected delete behind an answered request", mine(queueCode+backgroundRelease("delete(my.node, version = 7)")) +
		"processes: 1\njob: [acquire, hold, release, wait]\nscript: [" + releaseInPart + ", " + nextReply + ", " + nextReply + ", stop: End.]",
		[]string{"violation error c1", "violation leak c1"}, ""},
}

func TestRules(t *testing.T) {
	for _, test := range ruleTests {
		t.Run(test.name, func(t *testing.T) {
			rec := record(t, test.scenario)
			report := rec.Findings()
			if got := brief(report); !slices.Equal(got, test.want) {
				t.Fatalf("got %q, want %q; stopped: %v, expectations: %v", got, test.want, rec.Stopped, rec.Result.Expectations)
			}
			if rec.Stopped != nil && len(report.All(findings.RuntimeError)) == 0 {
				t.Fatal(rec.Stopped)
			}
			if len(report.Findings) > 0 {
				if got := recap.Finding(rec.Trace, report.Findings[0]); !strings.Contains(got, test.sentence) {
					t.Errorf("got %q, want it to contain %q", got, test.sentence)
				}
			}
			var file bytes.Buffer
			if err := rec.SaveTrace(&file); err != nil {
				t.Fatal(err)
			}
			opened, err := scenarios.OpenTrace(&file)
			if err != nil {
				t.Fatal(err)
			}
			if !reflect.DeepEqual(opened.Findings(), report) {
				t.Errorf("the trace file has %+v, want %+v", opened.Findings(), report)
			}
		})
	}
}

// declaredKinds returns the values of the constants of type Kind. It reads the source, because a test file inside the package
// would make the go command compile package scenarios again.
func declaredKinds(t *testing.T) (kinds []findings.Kind) {
	source, err := os.ReadFile("finding.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile(`\bKind = "(.+?)"`).FindAllSubmatch(source, -1) {
		kinds = append(kinds, findings.Kind(match[1]))
	}
	if !slices.Contains(kinds, findings.Exclusion) {
		t.Fatalf("found only the kinds %q", kinds)
	}
	return kinds
}

func TestEveryKindHasATest(t *testing.T) {
	for _, kind := range declaredKinds(t) {
		isTested := kind == findings.NotJudged // see TestRunWithoutEvents
		for _, test := range ruleTests {
			isTested = isTested || len(test.want) > 0 && strings.Fields(test.want[0])[1] == string(kind)
		}
		if !isTested {
			t.Errorf("no test leads with %s", kind)
		}
	}
}

// Without its events, a run may show less, but must not show a violation that the events would not.
func TestRunWithoutEvents(t *testing.T) {
	notJudged := 0
	for _, test := range ruleTests {
		whole := record(t, test.scenario)
		world, err := scenarios.Simulate(whole.Plan.Setup(0, false))
		if err != nil {
			t.Fatal(err)
		}
		defer world.Close()
		result, err := scenarios.Run(t.Context(), whole.Plan, world, 0)
		if err != nil { // the recipe has a runtime error
			continue
		}
		report := (&scenarios.FinishedRun{Plan: whole.Plan, Result: result, Trace: world.Trace()}).Findings()
		notJudged += len(report.All(findings.NotJudged))
		for _, line := range brief(&findings.Report{Findings: report.Violations()}) {
			if !slices.Contains(test.want, line) {
				t.Errorf("%s: got %q, want only %q", test.name, line, test.want)
			}
		}
		if !report.NeedsEvents && !slices.Equal(brief(report), test.want) {
			t.Errorf("%s: the report %q does not ask for the events, which give %q", test.name, brief(report), test.want)
		}
	}
	if notJudged == 0 {
		t.Error("no report says that it could not judge a promise")
	}
}

func TestBadPromises(t *testing.T) {
	for promises, want := range map[string]string{
		"[fifi]":                "did you mean",
		"fifo":                  "promises",
		"[fifo: true]":          "takes no value",
		"[sharing]":             "sharing: [c1, c2]",
		"[sharing: [c1, c9]]":   `unknown client "c9"`,
		"[sharing: [c1, c1]]":   "only one client",
		"[requests: 0]":         "from 1 to",
		"[znode: leader]":       "an absolute path",
		"[permits of: nothing]": `unknown lock "nothing"`,
		"[[fifo]]":              "the name of a promise",
	} {
		_, err := scenarios.Parse("test.yaml", []byte("lock: queue\nprocesses: 2\nscript: [start: all]\npromises: "+promises))
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "test.yaml:4:") {
			t.Errorf("%s: got %v, want a position and %q", promises, err, want)
		}
	}
}
