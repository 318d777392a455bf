package usermove

import (
	"strings"
	"testing"

	"lockstep/trace/fault"
)

func TestEveryKind(t *testing.T) {
	cases := [len(table)]struct{ text, name, report string }{
		Release: {"release c1", "c1 releases", "You tell c1 to go on, but it sends nothing yet."},
		GoOn:    {"go on c1", "c1 goes on", "You tell c1 to go on, but it sends nothing yet."},
		Start:   {"start c6", "c6 arrives", ""},
		GiveUp:  {"give up c2", "c2 gives up", "You tell c2 to give up, but it sends nothing yet."},
		Wait:    {"wait 2s", "wait 2 s", "You have waited 2 s."},
		Delete:  {"delete /lock/a", "delete a", ""},
		Finish:  {"finish", "finish", "Lockstep plays the run out: each healthy client gets the chance to finish its job."},
	}
	for kind, c := range cases {
		a, err := Parse(c.text)
		if err != nil || a.Kind != Kind(kind) {
			t.Fatalf("Parse(%q) = %+v, %v; want kind %d", c.text, a, err, kind)
		}
		if a.String() != c.text || a.Name() != c.name || a.Report() != c.report {
			t.Errorf("got %q, %q and %q, want %q", a, a.Name(), a.Report(), c)
		}
	}
}

func TestNoFaultHasTheKeyOfAnAct(t *testing.T) {
	isTaken := map[string]bool{FinishKey: true}
	for _, s := range table {
		isTaken[s.key] = true
	}
	for _, kind := range fault.Kinds() {
		if key := kind.Spec().Key; isTaken[key] {
			t.Errorf("%v has the key %q", kind, key)
		}
	}
}

func TestParseErrors(t *testing.T) {
	for text, want := range map[string]string{
		"":              "unknown move",
		"relase c1":     "expected release, go on, start, give up, wait, delete or finish",
		"release":       "expected the name of one client",
		"give up c1 c2": "expected the name of one client",
		"wait":          "expected a duration from 1ms to 1h",
		"wait 3":        "expected a duration",
		"wait -1s":      "expected a duration",
		"wait 2h":       "expected a duration",
		"delete lock-0": "expected the path of a znode",
		"delete /":      "expected the path of a znode",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q): got %v, want %q", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range []string{"release c1", "go on B", "start c6", "give up c2", "wait 1m30.5s", "wait 1000001ns", "delete /lock/a b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		a, err := Parse(text)
		if err != nil {
			return
		}
		if again, err := Parse(a.String()); err != nil || again != a || !Is(text) {
			t.Errorf("%q becomes %q, which parses as %+v with the error %v", text, a, again, err)
		}
	})
}
