package simulator

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/matrix"
	"lockstep/scenarios"
)

// Each line of the baseline has a link, and the name under which a release stored that run's draft.
func TestReleasedDraftNames(t *testing.T) {
	baseline, err := os.ReadFile("testdata/released-drafts.txt")
	if err != nil {
		t.Fatal(err)
	}
	owners := map[string]string{} // the current name for each former name
	for line := range strings.Lines(string(baseline)) {
		link, released, _ := strings.Cut(strings.TrimSpace(line), " ")
		a := send(t, new(Simulator), Request{Ask: "editor", Link: link})
		if !slices.Contains(a.Former, released) {
			t.Errorf("%s: the draft %s is not among %q %s", link, released, a.Former, a.Error)
		}
		for _, former := range a.Former {
			if owner, ok := owners[former]; ok && owner != a.Name {
				t.Errorf("the draft %s opens in both %s and %s", former, owner, a.Name)
			}
			owners[former] = a.Name
		}
	}
}

func TestDraftNames(t *testing.T) {
	if got := send(t, new(Simulator), Request{Ask: "editor", Link: "lesson=gc-pause,set=fenced=true"}).Name; got != "gc-pause.fenced.star" {
		t.Errorf("a lesson's draft is named %q", got)
	}
	nameWith := func(body string) string {
		s, err := scenarios.Parse("mine.yaml", []byte("title: Mine\nchapter: Mine\ngoal: Run.\nprocesses: 1\njob: [run: f]\nscript: [start: c1]\nlock: |\n  def f(my):\n      "+body+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		name, _ := draftNames(p)
		return name
	}
	if name := nameWith("pause(1)"); name == nameWith("pause(2)") {
		t.Errorf("two users' recipes share the draft %s", name)
	}
}

// A scenario that is not a lesson can use a bundled recipe too.
func TestReleasedDraftOfMatrixCell(t *testing.T) {
	s, err := matrix.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"lock": "redlock"})
	if err != nil {
		t.Fatal(err)
	}
	if name, former := draftNames(p); name != "matrix.redlock.star" || !slices.Contains(former, "matrix.7a48a1ee") {
		t.Errorf("got %s, formerly %q", name, former)
	}
}

// The scenario's own lock must not get the work or the grades of one that replaces it.
func TestOtherLockHasItsOwnDraft(t *testing.T) {
	const link, name = "lesson=crash-persistent,lock=herd", "crash-persistent.own.lock-herd"
	s := new(Simulator)
	chosen := send(t, s, Request{Ask: "editor", Link: link})
	if chosen.Name != name || !strings.Contains(chosen.Original, "EPHEMERAL") || chosen.Edited != nil {
		t.Fatalf("the editor opens %s with this code:\n%s", chosen.Name, chosen.Original)
	}
	code := "# mine\n" + chosen.Original
	edited := send(t, s, Request{Ask: "lock", Link: link, Text: code}).Link
	for _, s := range []*Simulator{s, new(Simulator)} {
		if got := send(t, s, Request{Ask: "editor", Link: edited}); got.Name != name || got.Edited != code {
			t.Errorf("the link of an edit opens %s with this code:\n%v", got.Name, got.Edited)
		}
	}
}
