package sweep

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/fact"
	"lockstep/internal/scene"
)

// The audit accepts a true display, and rejects it after any one statement has been made false.
func TestAuditRejectsFalseStatements(t *testing.T) {
	base := recordLesson(t, "queue")
	faults := faultsAt(t, base, 4)
	x := faults[slices.IndexFunc(faults, func(x experiment) bool { return x.fault.Text == "crash c1" })]
	rec, preview := x.run(t)
	if found := auditDisplay(show(rec, preview), base.Trace).findings; len(found) > 0 {
		t.Fatalf("the true display was rejected: %v", found)
	}
	// replace returns a function that edits the text on every surface.
	replace := func(old, new string) func(*display) {
		return func(d *display) {
			edit := func(text *string) { *text = strings.Replace(*text, old, new, 1) }
			edit(&d.preview)
			for i := range d.steps {
				edit(&d.steps[i].picture.Headline)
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
		"picture holder (who holds)":                 func(d *display) { d.steps[0].picture.Clients[2].State = scene.Holding },
	} {
		d := show(rec, preview)
		falsify(d)
		if found := auditDisplay(d, base.Trace).findings; !slices.ContainsFunc(found, func(f finding) bool { return strings.HasPrefix(f.class, class) }) {
			t.Errorf("got %v, want a finding in %s", found, class)
		}
	}
}
