package program

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/program/scaffold"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

var all = flag.Bool("all", false, "check every variant in every language, with the default number of schedules")

// shortSearch is enough schedules for each fault with each aim, and for the probes of a lock with six contended sites.
const shortSearch = 36

func options(command ...string) Options {
	return Options{Command: command, Clients: 3, Rounds: 2, Patience: DefaultPatience}
}

func mustCheck(t *testing.T, o Options) *CheckResult {
	t.Helper()
	out, err := Check(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%s %q", out.Verdict(), slices.Concat(out.doubts(), out.notes()))
	for _, f := range out.Findings {
		t.Logf("%s: %v, %d times: %q", f.Title(), f.Schedule, f.Reproduced, f.Explanation())
	}
	if faultless := out.findingsWithoutFaults(); !slices.Equal(out.Findings[:len(faultless)], faultless) {
		t.Errorf("the findings that need no fault do not come first: %q", out.WithoutFaults().Lines)
	}
	return out
}

// examples holds the commands for the bugs that no lesson shows.
var examples = map[string]string{"lost-reply": "check queue --lost-reply 1 --tui"}

// expect checks the outcome of a search. want is "" for a correct lock.
func expect(t *testing.T, out *CheckResult, want judge.Property, lesson string) {
	t.Helper()
	f := out.Finding
	if i := slices.IndexFunc(out.Findings, func(f *ConfirmedViolation) bool { return f.violation.Property == want }); i >= 0 {
		f = out.Findings[i]
	}
	switch {
	case f == nil && want == "":
		if least := min(cmp.Or(out.options.Runs, minRuns), minRuns); out.clean < least {
			t.Errorf("%d schedules finished, want at least %d", out.clean, least)
		}
	case f == nil:
		t.Errorf("found no violation, want %s", string(want))
	case f.violation.Property != want || lesson != "" && f.Example() != cmp.Or(examples[lesson], "play "+lesson):
		t.Errorf("found %s with the lesson %q, want %q with %q", string(f.violation.Property), f.Example(), string(want), lesson)
	default:
		var saved bytes.Buffer
		if err := scenarios.FromCounterexample(f.Told, f.Heading, f.Summary).SaveTrace(&saved); err != nil {
			t.Fatal(err)
		}
		opened, err := scenarios.OpenTrace(&saved)
		if err != nil {
			t.Fatalf("the saved counterexample does not open: %v", err)
		}
		if s := opened.Plan.Scenario; !strings.Contains(s.Title, f.Title()) || !strings.Contains(s.Goal, f.Explanation()[0]) {
			t.Errorf("the saved counterexample has the title %q and the goal %q", s.Title, s.Goal)
		}
		if _, err := scenarios.Lesson(cmp.Or(f.Lesson(), "queue")); err != nil {
			t.Error(err)
		}
	}
}

func mustParse(t *testing.T, schedule string) Schedule {
	t.Helper()
	s, err := ParseSchedule(schedule)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func transcript(f *ConfirmedViolation) string {
	var text strings.Builder
	for line := range story.Counterexample(f.Told) {
		text.WriteString(line.Text)
	}
	return text.String()
}

var variants = []struct {
	name             string
	languages, inCI  string // languages that have the variant, and those that are checked without -all
	violates         judge.Property
	lesson, notePart string
}{
	{"correct", "go java python", "go", "", "", ""},
	{"gone", "go java python", "go", judge.Progress, "gone-before-watch", ""},
	{"no-recheck", "go java python", "python", judge.Exclusion, "predecessor-died", ""}, // TestOptions has the one in Go
	{"lost-create", "go java python", "go", judge.Progress, "lost-reply", ""},
	{"timeout-leak", "go java python", "go", judge.Cleanup, "given-up", ""},
	{"persistent", "go java python", "", judge.Cleanup, "", ""},
	{"by-name", "go java python", "", judge.Exclusion, "sorted-by-name", ""},
	{"herd", "go java python", "", "", "", "woke 2 waiters"},
	{"wrong-watch", "go", "go", "", "", "It polls"},
	{"library", "java", "java", "", "", ""},
	{"library", "python", "", judge.Cleanup, "given-up", ""}, // see TestKazooLeavesZnodeAfterTimeout
	{"library", "go", "", judge.Cleanup, "", ""},
	{"poll-1", "go python", "", "", "", ""},
	{"poll-5", "go python", "", "", "", ""},
	{"gone-recheck-5", "go", "", "", "", ""},
	{"static", "go java", "", "", "", "a process for each client"},
	{"one-connection", "go", "", "", "", "a process for each client"},
	{"no-release", "go", "", judge.Cleanup, "", ""},
	{"single", "go", "go", "", "", "woke 2 waiters"},
	{"single-retry", "go", "go", judge.Exclusion, "", ""},
	{"single-spin", "go", "", judge.Cleanup, "", ""},
	{"single-error", "go", "go", judge.NoErrors, "", ""},
}

func TestVariants(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, language := range scaffold.Languages {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			base, dir := build(t, language, true)
			for _, v := range variants {
				if !strings.Contains(v.inCI, language) && !(*all && strings.Contains(v.languages, language)) {
					continue
				}
				t.Run(v.name, func(t *testing.T) {
					t.Parallel()
					args := map[string][]string{"go": {v.name}, "java": {"MyLock", v.name}, "python": {filepath.Join(dir, "lock.py"), v.name}}[language]
					if language == "java" && v.name == "library" {
						args = []string{"CuratorLock"}
					}
					o := options(slices.Concat(base, args)...)
					switch {
					case *all:
					case v.violates != "":
						o.Runs = 2 * shortSearch
						o.Patience = 3 * time.Second
					case v.name != "correct":
						o.Runs = shortSearch
					}
					if v.name == "single-spin" {
						o.Budget = &faultbudget.Budget{faultbudget.Crash: 1} // it also has the bug of single-retry
					}
					out := mustCheck(t, o)
					expect(t, out, v.violates, v.lesson)
					if notes := fmt.Sprint(out.doubts(), out.notes()); !strings.Contains(notes, v.notePart) || v.name == "correct" && out.notes() != nil {
						t.Errorf("the notes are %s, want %q", notes, v.notePart)
					}
				})
			}
		})
	}
}

func TestScaffoldsAreCorrect(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, language := range scaffold.Languages {
		if !*all && language == "java" {
			continue // TestVariants covers that adapter
		}
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			command, dir := build(t, language, false)
			args := map[string][]string{"java": {"LockCheck"}, "python": {filepath.Join(dir, "lock_check.py")}}[language]
			o := options(append(command, args...)...)
			if !*all {
				o.Runs = shortSearch
			}
			expect(t, mustCheck(t, o), "", "")
		})
	}
}

func TestOptions(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	lock := command[0]
	t.Run("a schedule tests a fix", func(t *testing.T) {
		t.Parallel()
		o := startOfDefaultCheck(options(lock, "no-recheck"))
		found := mustCheck(t, o)
		if found.Finding == nil {
			t.Fatal("found no violation")
		}
		expect(t, found, judge.Exclusion, "predecessor-died")
		o.Schedule = mustParse(t, found.Finding.Schedule.String())
		again := mustCheck(t, o)
		expect(t, again, judge.Exclusion, "predecessor-died")
		if text := transcript(again.Finding); !strings.Contains(text, " prints “queued as") {
			t.Errorf("the trace lacks the program's output: %s", text)
		}
		o.Command, o.Runs = []string{lock, "correct"}, 12
		if fixed := mustCheck(t, o); fixed.Finding != nil || !fixed.replayPassed || fixed.clean != o.Runs {
			t.Errorf("the fixed lock has the verdict %q", fixed.Verdict())
		}
	})
	t.Run("fault flags limit the faults", func(t *testing.T) {
		t.Parallel()
		o := options(lock, "no-recheck")
		o.Budget, o.Runs = new(faultbudget.Budget), 30
		expect(t, mustCheck(t, o), "", "")
	})
	t.Run("static state with isolation", func(t *testing.T) {
		t.Parallel()
		o := options(lock, "static")
		o.Isolate, o.Runs = true, 4
		expect(t, mustCheck(t, o), "", "")
	})
	for _, variant := range []string{"closes", "closes-one"} {
		t.Run("release "+variant, func(t *testing.T) {
			t.Parallel()
			o := options(lock, variant)
			o.Budget, o.Runs = new(faultbudget.Budget), 12
			out := mustCheck(t, o)
			expect(t, out, "", "")
			if out.options.Rounds != 1 {
				t.Errorf("checked %d rounds, want 1", out.options.Rounds)
			}
		})
	}
	t.Run("two sessions on a shared port", func(t *testing.T) {
		t.Parallel()
		o := options(lock, "closes-one")
		o.Listen, o.Budget, o.Runs = "127.0.0.1:0", &faultbudget.Budget{faultbudget.Crash: 1}, 12
		out := mustCheck(t, o)
		expect(t, out, "", "")
		if out.layout.linksInOpen != 2 {
			t.Errorf("attributed %d connections to each client, want 2", out.layout.linksInOpen)
		}
	})
	t.Run("a new session is not a reconnection", func(t *testing.T) {
		t.Parallel()
		o := options(lock, "no-release")
		o.Schedule, o.Patience = mustParse(t, "1o,2o,1a,1E,1a,2a"), 3*time.Second
		out := mustCheck(t, o)
		if out.Finding == nil {
			t.Fatal("found no violation")
		}
		if text := transcript(out.Finding); strings.Count(text, "opens a session") != 3 {
			t.Errorf("the trace does not show three sessions: %s", text)
		}
	})
	t.Run("a lost wakeup recurs", func(t *testing.T) {
		t.Parallel()
		o := options(lock, "late-wait")
		o.Budget, o.Runs, o.Patience = new(faultbudget.Budget), 12, 2*time.Second
		out := mustCheck(t, o)
		expect(t, out, judge.Progress, "")
		if len(out.rejected) > 0 {
			t.Errorf("%d violations did not recur", len(out.rejected))
		}
	})
	t.Run("a race that does not recur gets a note", func(t *testing.T) {
		t.Parallel()
		o := options(lock, "warm-race")
		o.Budget, o.Isolate, o.Clients, o.Rounds, o.Runs, o.Patience = new(faultbudget.Budget), true, 2, 1, 8, 2*time.Second
		if out := mustCheck(t, o); out.Finding != nil || !strings.Contains(fmt.Sprint(out.doubts()), "Look for a race") {
			t.Error("want no violation and a note on the race")
		}
	})
	for _, c := range []struct{ variant, schedule, lesson, cause string }{
		{"single-spin", "1o,1a,1Rcreate", "lost-reply", "its own znode"},
		{"ignores-event", "1o,2o,1a,1s,1s,2a,2s,2s,2s", "", "has sent no request since"},
	} {
		t.Run("stuck "+c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(lock, c.variant)
			o.Schedule, o.Patience = mustParse(t, c.schedule), 2*time.Second
			out := mustCheck(t, o)
			expect(t, out, judge.Progress, c.lesson)
			if out.Finding != nil && !strings.Contains(fmt.Sprint(out.Finding.Explanation()), c.cause) {
				t.Errorf("the explanation lacks %q", c.cause)
			}
		})
	}
}

// TestListen is not parallel, because another test could take the port between two checks.
func TestListen(t *testing.T) {
	tier.Slow(t)
	command, _ := build(t, "go", true)
	lock := command[0]
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := l.Addr().String()
	o := options(lock, "no-recheck", address)
	o.Listen, o.Budget = address, &faultbudget.Budget{faultbudget.Crash: 1}
	o.Runs = minRuns / 2 // they run one at a time
	if _, err := Check(t.Context(), o); err == nil || !strings.Contains(err.Error(), "the port is in use") {
		t.Errorf("with the port taken, got the error %v", err)
	}
	l.Close()
	expect(t, mustCheck(t, o), judge.Exclusion, "predecessor-died")
	o.Command[1], o.Budget, o.Runs = "correct", &faultbudget.Budget{faultbudget.Expiry: 1}, 6
	expect(t, mustCheck(t, o), "", "")
}

func TestBadPrograms(t *testing.T) {
	t.Parallel()
	const answer = `while read id call; do echo "@lockstep $id %s"; done`
	for _, c := range []struct{ script, want string }{
		{"echo 'Lock.java:3: error' >&2; exit 1", "(exit status 1)\nIts last output:\n  Lock.java:3: error"},
		{"cat >/dev/null", `did not answer "0 ping"`},
		{fmt.Sprintf(answer, "ok"), "never connected"},
		{fmt.Sprintf(answer, "error no driver"), "open failed on c1: “no driver”"},
		{fmt.Sprintf(answer, "fine"), `answered "fine"`},
		{"yes 'a line of the log that the program keeps repeating'", "floods its output"},
		{"cat /dev/zero", "floods its output"},
	} {
		t.Run(c.want, func(t *testing.T) {
			t.Parallel()
			o := options("sh", "-c", c.script)
			if strings.Contains(c.want, "ping") {
				o.Patience = 100 * time.Millisecond
			}
			if _, err := Check(t.Context(), o); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got the error %v, want %q", err, c.want)
			}
		})
	}
}
