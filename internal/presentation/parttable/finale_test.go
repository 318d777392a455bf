package parttable

import (
	"bytes"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/partjudge"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

const (
	answers      = "../../check/testdata/exercises/"
	pollingLocks = "../../repotest/sweep/testdata/locks/"
	fiveTicks    = "survived, survived, survived, write rejected, survived"
)

func finaleWith(t *testing.T, file string) *scenarios.Plan {
	t.Helper()
	lesson, err := scenarios.Lesson("finale")
	if err != nil {
		t.Fatal(err)
	}
	p, err := lesson.Bind(nil)
	if err == nil {
		p, err = p.WithLock(file)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func record(t *testing.T, p *scenarios.Plan) *scenarios.Recording {
	t.Helper()
	rec, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if rec.Stopped != nil {
		t.Fatal(rec.Stopped)
	}
	return rec
}

func playFinale(t *testing.T, file string) *scenarios.Recording {
	t.Helper()
	return record(t, finaleWith(t, file))
}

func outcomes(r *scenarios.Result) string {
	var all []string
	for _, p := range r.Parts {
		all = append(all, p.Outcome)
	}
	return strings.Join(all, ", ")
}

func glob(t *testing.T, pattern string, least int) []string {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) < least {
		t.Fatalf("%s has %d files: %v", pattern, len(files), err)
	}
	return files
}

func TestEveryRightAnswerSurvivesTheFinale(t *testing.T) {
	for _, file := range glob(t, answers+"harden.right-*.star", 10) {
		if r := playFinale(t, file).Result; outcomes(r) != fiveTicks || !r.OK() || Summary(r.Parts) != Held {
			t.Errorf("%s: %s", file, outcomes(r))
		}
	}
}

// Each of these sends another create, or a multi, where the bundled lock sends its first create.
func TestLostReplyIsForTheLocksOwnZnode(t *testing.T) {
	for name, znode := range map[string]string{
		"parent-first":      "/lock/lock-c2#",
		"presence":          "/lock/lock-c2#",
		"marker-first":      "/lock/lock-c2#",
		"numbered-presence": "/lock/lock-c2#",
		"multi":             "/lock/owner",
	} {
		t.Run(name, func(t *testing.T) {
			rec := playFinale(t, "testdata/"+name+".star")
			if got := rec.Result.Parts[1].Reason; outcomes(rec.Result) != fiveTicks || !strings.HasPrefix(got.Path, znode) {
				t.Errorf("%s, with %+v", outcomes(rec.Result), got)
			}
			checkSavedScenario(t, rec)
		})
	}
}

// checkSavedScenario checks that a run's script, which has no parts, strikes at the same moments.
func checkSavedScenario(t *testing.T, rec *scenarios.Recording) {
	var file bytes.Buffer
	if err := rec.Save(&file); err != nil {
		t.Fatal(err)
	}
	if at, differ := trace.BehaviorDifference(rec.Trace, record(t, bind(t, file.String())).Trace); differ {
		t.Errorf("the saved scenario differs at event %d", at)
	}
}

func bind(t *testing.T, text string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Parse("parts.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestFinaleSaysWhatHappened(t *testing.T) {
	tier.Slow(t)
	const early = "The lock failed before this fault struck. "
	for _, test := range []struct {
		file, outcomes string
		reason         string // the start of that of the first part in which the lock did not hold
		summary        Status
	}{
		{"testdata/steal.star", "survived, survived, survived, two holders, survived", "c2 deleted c1's znode lock-c1#", Broken},
		{"testdata/createparent-orphan.star", "survived, blocked, not reached", "c2 waits behind lock-c2#2-2, which it created", Broken},
		{"testdata/holds-notoken.star", "survived, survived, survived, not tested, survived", "holds() stopped c1's late write", Untested},
		{"testdata/second-acquire.star", "survived, not tested, not reached", early + "c2 waits for c1's znode n-2, but has no znode of its own", Broken},
		{"testdata/bad-session.star", "survived, survived, not tested, not reached", early + "The account rejected the holder c1, because its fencing token", Broken},
		{"testdata/slow-to-queue.star", "survived, survived, not tested, write rejected, survived", "c2 was not queued", Untested},
		{"testdata/keeps-one-znode.star", "survived, not tested, survived, write rejected, survived", "c2 created no znode for the lock", Untested},
		{"testdata/background-release.star", "survived, survived, survived, write rejected, not tested", "c2 releases in the background", Untested},
		{"testdata/release-if-connected.star", "survived, survived, survived, write rejected, blocked", "c2 released the lock but left its znode", Broken},
		{"testdata/leak-with-write.star", "survived, survived, survived, write rejected, blocked", "c2 released the lock but left its znode", Broken},
		{"testdata/never-waits.star", "survived, survived, not tested, write rejected, survived", "c2 did not give up at its timeout", Untested},
		{"testdata/give-up-hangs.star", "survived, survived, blocked, not reached", "c2 passed its timeout, but its acquire never ended.", Broken},
		{"testdata/one-token.star", "survived, survived, survived, deposit lost, survived", "c1 overwrote c2's deposit of 20, which c2 had written without", Broken},
		{"testdata/no-release.star", "blocked", "c2 released the lock but left its znode lock-c2#1-1", Broken},
		{"testdata/no-lock.star", "not tested, not reached", early + "c2 got the lock while c1 still held it", Broken},
		{"testdata/try-lock.star", "not tested, not reached", early + "c2 failed to acquire the lock: busy", Broken},
		{answers + "harden.wrong-no-token.star", "survived, survived, survived, deposit lost, survived", "c1 wrote without a fencing token, and overwrote c2's deposit of 20.", Broken},
		{answers + "harden.wrong-constant-zero.star", "survived, survived, survived, deposit lost, survived", "c1 overwrote c2's deposit of 20, because its fencing token, 0,", Broken},
		{answers + "harden.wrong-own-counter.star", "survived, client failed, not reached", "The account rejected the holder c3, because its fencing token, 1, is lower than an earlier one, 2.", Broken},
		{answers + "harden.wrong-negative-token.star", "not tested, not reached", early + "The account rejected the holder c1, because its fencing token, -1, is negative.", Broken},
		{answers + "given-up.right-deletes-znode.star", "survived, blocked, not reached", "c2 waits behind lock-2, which it created itself. c2 lost the reply to the create", Broken},
		{"../../../lock/recipes/persistent.star", "blocked, not reached", "c2 waits for lock-node, which c1 left behind. lock-node is persistent", Broken},
		{pollingLocks + "poll.star", "survived, blocked, not reached", "c2 waits behind lock-node", Broken},
		{pollingLocks + "backoff.star", "survived, blocked, not reached", "c2 waits behind", Broken},
		{pollingLocks + "spin.star", "survived, blocked, not reached", "c2 waits behind", Broken},
	} {
		t.Run(filepath.Base(test.file), func(t *testing.T) {
			r := playFinale(t, test.file).Result
			if !strings.HasPrefix(outcomes(r), test.outcomes) {
				t.Fatalf("got %s, want %s", outcomes(r), test.outcomes)
			}
			first := r.Parts[slices.IndexFunc(r.Parts, func(p scenarios.PartResult) bool { return CellOf(p).Status != Held })]
			if got := ReasonOf(first).Text; !strings.HasPrefix(got, test.reason) || !strings.HasSuffix(got, first.Why) {
				t.Errorf("the reason is %q, and is stored as %q; want %q", got, first.Why, test.reason)
			}
			if Summary(r.Parts) != test.summary || r.OK() != (test.summary != Broken) {
				t.Errorf("the summary is %s, with the expectations %v", Summary(r.Parts), r.Expectations)
			}
		})
	}
}

// The check does not make the write safe, so the reason must say what was left untested.
func TestHoldsCanStopTheLateWrite(t *testing.T) {
	r := playFinale(t, "testdata/holds.star").Result
	part := r.Parts[3]
	if Summary(r.Parts) != Held || part.Reason.Kind != partjudge.LateWriteWithheld || !strings.Contains(ReasonOf(part).Text, "nothing tested the fencing token") {
		t.Errorf("%s, with %+v", outcomes(r), part)
	}
}

func TestOutcomesDoNotNeedAKeptRun(t *testing.T) {
	p := finaleWith(t, "testdata/parent-first.star")
	counted, err := scenarios.RunInSimulator(t.Context(), p, 0)
	if err != nil {
		t.Fatal(err)
	}
	if want := record(t, p).Result.Parts; !reflect.DeepEqual(counted.Parts, want) {
		t.Errorf("got %+v\nwant %+v", counted.Parts, want)
	}
}

func reopen(t *testing.T, rec *scenarios.Recording) *scenarios.Recording {
	t.Helper()
	var file bytes.Buffer
	if err := rec.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

func TestReasonsSurviveATraceFile(t *testing.T) {
	rec := playFinale(t, "testdata/steal.star")
	opened := reopen(t, rec)
	if !reflect.DeepEqual(opened.Result.Parts, rec.Result.Parts) {
		t.Errorf("got %+v\nwant %+v", opened.Result.Parts, rec.Result.Parts)
	}
}

// A release stored only the English text of a skip's reason.
func TestReleasedSkipIsTranslated(t *testing.T) {
	rec := record(t, bind(t, "title: T\nchapter: C\ngoal: G\nprocesses: 1\nlock: queue\nscript: [start: c1]"))
	rec.Result.Parts = []scenarios.PartResult{{Title: "P", Outcome: "skipped", Why: "a single server has no leader to replace"}}
	opened := reopen(t, rec)
	defer i18n.Use("zh")()
	if got := ReasonOf(opened.Result.Parts[0]).Text; !strings.Contains(got, "单台服务器") {
		t.Errorf("got %q", got)
	}
}

func TestPartsOfAUsersScript(t *testing.T) {
	const header = "title: T\nchapter: C\ngoal: G\nprocesses: [a, b]\n"
	const crash = "script: [part: P, start: a, until: a holds, start: b, until: b waits, crash: a"
	for _, test := range []struct {
		name, scenario, outcomes string
		reason                   partjudge.Kind
	}{
		{"no fault", "lock: queue\nscript: [part: P, start: a, until: a holds, release: a, until: a done]", "survived", ""},
		{"a drop that loses nothing", "lock: queue\nscript: [start: a, until: a holds, part: P, drop reply: a, wait: 1s]", "not tested", partjudge.NoMessageLost},
		{"another create is lost", "lock: other.star\nscripts: {other.star: \"def acquire(my):\\n  retry(create, '/x', PERSISTENT)\\n  create('n', EPHEMERAL)\\ndef release(my): delete('n')\"}\n" +
			"script: [part: P, start: a, drop reply: {node: a, operation: create}, until: a holds]", "not tested", partjudge.OtherReplyLost},
		{"the session expires", "lock: queue\nscript: [part: P, start: a, until: a holds, start: b, until: b waits, pause: a, until: b holds]", "survived", ""},
		{"the lease expires", "lock: redis\nscript: [part: P, start: a, until: a holds, pause: a, start: b, until: b holds]", "survived", ""},
		{"nothing happens", "lock: queue\nscript: [part: P, wait: 1s]", "not tested", partjudge.LockUnused},
		{"nobody follows a crash", "lock: queue\nscript: [part: P, start: a, until: a holds, crash: a]", "not tested", partjudge.LockUnused},
		{"a deadlock ends the run", "lock: persistent\n" + crash + ", wait: 60s]", "blocked", partjudge.WaitsForLeftover},
		{"the part ends before the expiry", "lock: queue\n" + crash + ", part: Q, until: b holds]", "not tested, survived", ""},
		{"the holder outlasts a partition", "lock: queue\nscript: [part: P, start: a, until: a holds, cut: a, wait: 1s, heal: a, wait: 9s]", "survived", ""},
		{"the script waits in error", "lock: queue\nscript: [part: P, start: a, until: b holds]", "unfinished", partjudge.ScriptStopped},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := record(t, bind(t, header+test.scenario)).Result
			if got := r.Parts[len(r.Parts)-1].Reason.Kind; outcomes(r) != test.outcomes || got != test.reason {
				t.Errorf("got %s because of %q, want %s because of %q", outcomes(r), got, test.outcomes, test.reason)
			}
		})
	}
}
