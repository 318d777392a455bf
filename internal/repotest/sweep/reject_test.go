package sweep

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
)

// The audit accepts a true display, and rejects it after any one statement has been made false.
func TestAuditRejectsFalseStatements(t *testing.T) {
	tier.Slow(t)
	base := recordLesson(t, "queue")
	faults := faultsAt(t, base, 4)
	x := faults[slices.IndexFunc(faults, func(x experiment) bool { return x.fault.Text == "crash c1" })]
	rec, preview := x.run(t)
	printed := printSummary(t, rec)
	shown := func() *display {
		d := show(rec, preview)
		d.printed = printed
		return d
	}
	if found := auditDisplay(shown(), base.Trace).findings; len(found) > 0 {
		t.Fatalf("the true display was rejected: %v", found)
	}
	// replace returns a function that edits the text on every surface.
	replace := func(old, new string) func(*display) {
		return func(d *display) {
			edit := func(text *string) { *text = strings.Replace(*text, old, new, 1) }
			edit(&d.preview)
			edit(&d.printed)
			for i := range d.steps {
				edit(&d.steps[i].picture.Headline)
				for _, line := range d.steps[i].queue {
					edit(&line[len(line)-1].Text)
				}
			}
			for i := range d.summary {
				edit(&d.summary[i])
			}
		}
	}
	// change returns a function that edits the selected facts of a kind.
	change := func(k *fact.Kind, edit func(s *step, i int)) func(*display) {
		return func(d *display) {
			for n := range d.steps {
				if i := slices.IndexFunc(d.steps[n].selected, func(f fact.Fact) bool { return f.Kind == k }); i >= 0 {
					edit(&d.steps[n], i)
				}
			}
		}
	}
	for class, falsify := range map[string]func(*display){
		"preview fact.acquires (who holds)":          replace("c2 acquires", "c1 acquires"),
		"preview fact.session (times)":               replace("After 8.0 s", "After 6.0 s"),
		"headline headline.held (who holds)":         replace("c2 holds the lock", "c1 holds the lock"),
		"selected fact " + fact.ExpiryNotifies.Name:  change(fact.ExpiryNotifies, func(s *step, i int) { s.selected[i].Nodes = s.selected[i].Who }),
		"selected fact " + fact.SessionTimesOut.Name: change(fact.SessionTimesOut, func(s *step, i int) { s.selected[i].Timeout *= 2 }),
		"order of events":                            change(fact.NowHolds, func(s *step, _ int) { slices.Reverse(s.facts) }),
		"untold acquisition":                         change(fact.NowHolds, func(s *step, i int) { s.selected = s.selected[:i] }),
		"untold session expiry":                      change(fact.SessionTimesOut, func(s *step, _ int) { s.narration = "Time passes." }),
		"summary end.counts (counts)":                replace("Acquisitions: 5", "Acquisitions: 4"),
		"headline text (no rule)":                    replace("c2 holds the lock.", "c2 holds the lock. It will soon release it."),
		"preview text (no rule)":                     replace("c2 acquires the lock", "c2 acquires the lock, c3 gives up"),
		"summary text (no rule)":                     replace("Acquisitions:", "The lock is correct. Acquisitions:"),
		"run messages (counts)":                      replace(" messages, including the replies", "0 messages, including the replies"),
		"run text (no rule)":                         replace(" messages, including the replies", " messages, including the replies\n  The lock is correct."),
		"queue queue.waits.for":                      replace("waits for c3", "waits for c5"),
		"queue text (no rule)":                       replace("waits for c3", "is next"),
		"picture holder (who holds)":                 func(d *display) { d.steps[0].picture.Clients[2].State = scene.Holding },
	} {
		d := shown()
		falsify(d)
		wantFinding(t, auditDisplay(d, base.Trace), class)
	}
}

func wantFinding(t *testing.T, a *audit, class string) {
	t.Helper()
	if !slices.ContainsFunc(a.findings, func(f doubtfulStatement) bool { return strings.HasPrefix(f.class, class) }) {
		t.Errorf("got %v, want a finding in %s", a.findings, class)
	}
}

// Each of these sentences was once shown for its scenario. The audit must reject it, and accept what is shown now.
func TestAuditRejectsFormerSentences(t *testing.T) {
	// addRow returns a function that lists a client at the end of the queue pane, in each step that matches.
	addRow := func(client, status string, when func(step) bool) func(*display) {
		return func(d *display) {
			for i, s := range d.steps {
				if when(s) {
					d.steps[i].queue = append(s.queue, pane.Line{{}, {Text: client}, {}, {Text: status}})
				}
			}
		}
	}
	says := func(text string) func(step) bool {
		return func(s step) bool { return strings.Contains(s.narration+s.picture.Headline, text) }
	}
	addToSummary := func(text string) func(*display) {
		return func(d *display) { d.summary = append(d.summary, text) }
	}
	for _, test := range []struct {
		name, scenario string
		falsify        func(*display)
		class          string
	}{
		{"released lock is lost", "two-locks", addRow("alice", "knows it has lost the lock", says("alice releases")), "queue queue.lost (who holds)"},
		{"lock that was never held is stale", "check-then-create", addRow("c2", "stale holder", says("2 HOLDERS")), "queue queue.believes (who holds)"},
		{"lock that was never held is lost", "check-then-create",
			addToSummary("At the end, c2 still wrongly thought it held a lock."), "summary past.stale (who holds)"},
		{"owner is blamed for an outage", "server-paused",
			func(d *display) { d.blocker = "c2 waits for lock-node, which c1 left behind." }, "blocker because.left (why a client waits)"},
		{"owner is blamed for an outage in the summary", "server-paused",
			addToSummary("From 2.000 s to 22.000 s, c2 was blocked by the znode of c1, which had crashed."), "summary past.cause.crashed (why a client waits)"},
		{"watchdog is said to stop", "watchdog", func(d *display) {
			i := slices.IndexFunc(d.steps, says("c1 cannot renew"))
			d.steps[i].narration = "c1's watchdog cannot renew the lease because c2 now holds the lock. The watchdog stops without notifying c1."
		}, "narration prose (faults and failures)"},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := show(recordLesson(t, "testdata/explanations/"+test.scenario+".yaml"), "")
			if found := auditDisplay(d, nil).findings; len(found) > 0 {
				t.Fatalf("the true display was rejected: %v", found)
			}
			test.falsify(d)
			wantFinding(t, auditDisplay(d, nil), test.class)
		})
	}
}

// A rule must look at every value of its message.
func TestAuditRejectsUnreadValue(t *testing.T) {
	s := &surface{name: "test"}
	s.add("waits", "{who} waits for {owner}.", []rule{{waiting, "waits", func(c claim) bool { return c.arg("who") == "c1" }}})
	a := newAudit()
	a.checkText(s, "c1 waits for c2.", claim{})
	wantFinding(t, a, "test waits {owner} (no rule)")
}
