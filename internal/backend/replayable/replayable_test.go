package replayable

import (
	"errors"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

func simulate(t *testing.T, keys string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte("title: Test\nchapter: Tests\ngoal: Test.\nprocesses: 2\n"+keys))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func TestDependsOnOrder(t *testing.T) {
	for script, want := range map[string]bool{
		"[start: all, until: c1 holds, crash: c1, wait: 1s]":        false,
		"[start: all, until: event 9, crash: c1]":                   true,
		"[start: all, {repeat: 1, do: [take: {at: zk, from: c2}]}]": true,
		"[start: all, stop: End.]":                                  true,
	} {
		if got := DependsOnOrder(simulate(t, "lock: queue\nscript: "+script).Plan, nil); got != want {
			t.Errorf("%s: got %v", script, got)
		}
	}
	if !DependsOnOrder(simulate(t, "lock: queue\nscript: [start: all]").Plan, []scenarios.Move{scenarios.ActAt(0, "release c1")}) {
		t.Error("a move needs no order")
	}
}

func TestCheck(t *testing.T) {
	const (
		queue    = "lock: queue\n"
		ensemble = queue + "world: {servers: 3}\n"
		holds    = "start: c1, until: c1 holds"
	)
	for _, c := range []struct {
		keys   string
		reason Reason
		text   string
	}{
		{keys: queue + "script: [" + holds + ", crash: zk, restart: zk]"},
		{keys: ensemble + "script: [" + holds + ", cut: {node: c1, from: zk1}, expire: c1]"},
		{keys: ensemble + "script: [" + holds + ", delay: {node: zk1, from: c1, by: 1s}]"},
		{keys: queue + "world: {tree: {/lock: {next: 10000}}}\nscript: [" + holds + "]"},
		{"lock: redis-naive\nscript: [" + holds + "]", OtherService, "uses Redis"},
		{ensemble + "script: [" + holds + ", crash: zk2]", ServerFault, "(crash zk2)"},
		{ensemble + "script: [" + holds + ", cut: {node: zk1, from: zk2}]", ServerFault, "(cut zk1 from zk2)"},
		{queue + "world: {tree: {/lock: {next: 10001}}}\nscript: [" + holds + "]", LargeSequence, "/lock to 10001"},
		{queue + "world: {tree: {/lock: {next: 1}, /lock/a: x, /lock/b: x}}\nscript: [" + holds + "]", LargeSequence, "can only advance"},
		{`lock: "def acquire(my):\n    create('n', ttl = 5)\ndef release(my):\n    pass\n"` + "\nscript: [" + holds + ", wait: 2m]", Sweep, "/lock/n"},
		{`lock: "def acquire(my):\n    for i in range(30):\n        exists('n') if my.name == 'c1' else (create('n', EPHEMERAL), delete('n'))\ndef release(my):\n    pass\n"` +
			"\nworld: {servers: 3, jitter: 2ms}\nscript: [start: all]", StaleRead, "c1 reads /lock/n"},
	} {
		err := Check(simulate(t, c.keys))
		refusal, isRefused := errors.AsType[*Refusal](err)
		if !isRefused {
			if err != nil || c.reason != "" {
				t.Errorf("%s\ngot %v, want %q", c.keys, err, c.reason)
			}
			continue
		}
		restore := i18n.Use("zh")
		isTranslated := refusal.Text() != refusal.Error()
		restore()
		if refusal.Reason != c.reason || !strings.Contains(refusal.Error(), c.text) || !isTranslated {
			t.Errorf("%s\ngot %q, want %q with a translation", c.keys, err, c.text)
		}
	}
}
