package scenarios

import (
	"slices"
	"testing"

	"lockstep/internal/recipe"
)

// A menu passes on the name of a choice, and a link must then open the same run.
func TestEveryLockChoiceOpensFromItsLink(t *testing.T) {
	s, err := Lesson("children")
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"n": "2"})
	if err != nil {
		t.Fatal(err)
	}
	choices := p.LockChoices()
	if !slices.ContainsFunc(choices, func(r *recipe.Recipe) bool { return r.Name == lockToCopy }) {
		t.Errorf("the choices lack %s", lockToCopy)
	}
	for _, r := range choices {
		rec, err := RecordWithOtherLock(t.Context(), p, 0, r.Name, nil)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(rec.Plan.LockChoices(), r) {
			t.Errorf("%s is offered as a replacement for itself", r.Name)
		}
		link, err := rec.Link(0)
		if err != nil {
			t.Fatal(err)
		}
		opened, _, err := OpenLink(t.Context(), link, nil)
		if err != nil {
			t.Fatal(err)
		}
		if opened.Plan.OtherLock() != r.Name || opened.Trace.Len() != rec.Trace.Len() {
			t.Errorf("%s opens a run of %q with %d events, want %d", link, opened.Plan.OtherLock(), opened.Trace.Len(), rec.Trace.Len())
		}
	}
}
