package sweep

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/pane"
)

// Each scenario in testdata/cases was once explained wrongly. TestSweep audits it, and this test checks its wording.
// The audit finds the owner of a key by its token, so it cannot judge the locks in the subdirectory tokenless.
func TestMisexplainedScenarios(t *testing.T) {
	for _, test := range []struct {
		file        string
		want, wrong string // patterns for the narration of the whole run, which has one line for each step, and its summary
	}{
		{"slow-connect", `c2 gave up on a connection attempt after 1 s, but a round trip takes at least 2 s`, `(?s)c2's session expires|gave up on a.*gave up on a`},
		{"persistent-expiry", `Its znode is persistent, so it still exists`, `lost the lock|not protected`},
		{"lost-update-untold", `fast adds 20 .* overwrites slow's deposit of 50 and third's deposit of 20`, `slow also takes part`},
		{"release-untold", `c1 (releases|starts to release|tries to release)`, `c1 also takes part`},
		{"dead-leader-elected", `zk2 wins the election`, `zk2 (down|crashes).*zk2 (wins the election|becomes the leader)`},
		{"no-quorum", `No new write can commit`, `No requests are served.*reconnect`},
		{"redis-split", `still using r1`, `appears to be free`},
		{"tokenless/constant-value", `The key “lock” expires on redis`, `claim on the lock is invalid`},
		{"tokenless/waiter-renews", `c2 repeats PEXPIRE`, `expires on`},
		{"tokenless/no-transaction", `outside a transaction, so its row lock ends`, `invalid|<nil>`},
		{"read-then-write", `c1 and c2 read "free".*violates`, `thinks it holds`},
		{"deletes-lowest", `c1 deletes c2's n-1`, `c1 deletes n-1`},
		{"timeout-leaves-znode", `c2 gives up waiting.*c2's lock-1 still exists`, `c2 acquires`},
		{"tokenless/counter", `c2 repeats INCR`, `c2 acquires`},
		{"stale-list", `deleted before c2 set this watch`, `sends it no event`},
		{"futile-reconnects", `c1's attempts to reconnect renewed its session`, `cannot reach`},
		{"expiry-during-restart", `The server expires c1's previous session`, `expires c1's session`},
		{"expiry-of-new-session", `(?s)expires c1's session without waiting.*expires c1's session without waiting`, `previous session`},
		{"pause-after-set", `c1 sets the key`, `(?i)its own key|deadlock`},
		{"pause-after-set-without-ttl", `c1 sets the key`, `(?i)its own key|deadlock`},
		{"timer-restart", `restart at 31\.\d+ s started c1's 6 s timeout over`, `The 6 s timeout has elapsed`},
	} {
		t.Run(test.file, func(t *testing.T) {
			d := show(recordLesson(t, "testdata/cases/"+test.file+".yaml"), "")
			var text strings.Builder
			for _, s := range d.steps {
				text.WriteString(s.narration + "\n")
			}
			text.WriteString(strings.Join(d.summary, "\n"))
			if !regexp.MustCompile(test.want).MatchString(text.String()) || regexp.MustCompile(test.wrong).MatchString(text.String()) {
				t.Errorf("want %q and not %q in:\n%s", test.want, test.wrong, &text)
			}
		})
	}
}

// The holder of a compare-and-set lock has no znode of its own.
func TestCompareAndSetHolderIsNotStale(t *testing.T) {
	stale, acquisitions := regexp.MustCompile(`thinks|believes|stale|not protected`), 0
	for _, s := range show(recordLesson(t, "testdata/scenarios/compare-and-set.yaml"), "").steps {
		if text := s.narration + " " + s.picture.Text(); stale.MatchString(text) {
			t.Errorf("step %d: %s", s.number, text)
		}
		for _, f := range s.selected {
			if f.Kind == fact.HoldsWithReason {
				acquisitions++
			}
		}
	}
	if acquisitions != 2 {
		t.Errorf("%d acquisitions are told without a doubt, want 2", acquisitions)
	}
}

// These faults once led to a false or missing statement. Only the full sweep is sure to draw them.
func TestMisexplainedFaults(t *testing.T) {
	for _, test := range []struct {
		lesson string
		step   int
		fault  string
	}{
		{"children", 5, "close c1"},
		{"testdata/explanations/check-then-create.yaml", 4, "expire c2"},
		{"testdata/explanations/crash-holder.yaml", 8, "delay c4 by 400ms"},
		{"testdata/explanations/old-leader.yaml", 12, "crash c3"},
		{"testdata/explanations/old-leader.yaml", 12, "pause zk1"},
		{"testdata/scenarios/step-back-without-quorum.yaml", 5, "cut zk2"},
		{"leader-failover", 9, "cut zk2"},
		{"testdata/explanations/old-leader.yaml", 17, "crash zk2"},
		{"downgrade", 2, "drop reply w1"},
		{"redisson-twice", 6, "drop reply c2"},
		{"former-session", 2, "pause c2"},
		{"downgrade", 3, "close w2"},
		{"kinds", 7, "expire c2"},
		{"redis-semaphore", 6, "drop request B"},
		{"testdata/scenarios/compare-and-set.yaml", 2, "delay c1 by 400ms"},
		{"testdata/scenarios/compare-and-set.yaml", 5, "expire c1"},
	} {
		t.Run(test.fault, func(t *testing.T) {
			offered := faultsAt(t, recordFirstEdition(t, test.lesson), test.step-1)
			i := slices.IndexFunc(offered, func(x experiment) bool { return x.fault.Text == test.fault })
			if i < 0 {
				t.Fatalf("%s does not offer the fault after step %d", test.lesson, test.step)
			}
			for _, f := range auditDisplay(show(offered[i].run(t)), offered[i].base.Trace).findings {
				t.Errorf("false statement in %s: %s", f.class, f.text)
			}
		})
	}
}

// Links refer to the step of each unused session's expiry, so those steps remain. Only one of them gives the cause.
func TestSlowConnectionIsExplainedOnce(t *testing.T) {
	count := map[*fact.Kind]int{}
	for _, s := range show(recordLesson(t, "testdata/cases/slow-connect.yaml"), "").steps {
		for _, f := range s.selected {
			count[f.Kind.General()]++
		}
	}
	if count[fact.ConnectsTooSlowly] != 1 || count[fact.SessionEnded] != 0 {
		t.Errorf("the cause is told %d times, and %d sessions in use expire; want 1 and 0", count[fact.ConnectsTooSlowly], count[fact.SessionEnded])
	}
}

// A pane or headline once made each of these claims for its scenario.
func TestPanesClaimOnlyWhatTheyKnow(t *testing.T) {
	for _, test := range []struct {
		file        string
		pane        pane.TextPane
		want, wrong string
	}{
		{"tokenless/constant-value", pane.NewLeases(), `slow thinks it holds the lock.*\nslow holder owner unknown`, `no longer exists|slow holds`},
		{"refused-session", pane.NewSessions(), `(?s)c1 disconnected`, `(?s)c1 disconnected.*c1 connected|last contact`},
		{"three-locks", pane.NewQueue(), `q lock-\d crashed`, `Next to wake: r|(?m)^a\n(.{2,}\n)*. q `},
	} {
		t.Run(test.file, func(t *testing.T) {
			rec := recordLesson(t, "testdata/cases/"+test.file+".yaml")
			c := rec.Trace.Cursor()
			var text strings.Builder
			for _, s := range show(rec, "").steps {
				text.WriteString(s.picture.Headline + s.picture.Outlook + "\n")
				c.Seek(s.End)
				for _, line := range showPane(test.pane, rec, story.Of(rec.Trace), c, s.From) {
					text.WriteString(wordsOf(line) + "\n")
				}
			}
			if !regexp.MustCompile(test.want).MatchString(text.String()) || regexp.MustCompile(test.wrong).MatchString(text.String()) {
				t.Errorf("want %q and not %q in:\n%s", test.want, test.wrong, &text)
			}
		})
	}
}

func TestTranscriptNamesTheHoldersOfOneLock(t *testing.T) {
	rec := recordLesson(t, "testdata/cases/three-locks-expiry.yaml")
	var violations []string
	for c := rec.Trace.Cursor(); c.N() < rec.Trace.Len(); {
		e, _ := c.Next()
		if line, _ := story.Of(rec.Trace).Line(c, e); strings.Contains(line.Text, "now think") {
			violations = append(violations, line.Text)
		}
	}
	if len(violations) != 1 || !strings.HasSuffix(violations[0], "2 clients now think they hold it: p, q") {
		t.Errorf("got %q, want one violation, by p and q", violations)
	}
}
