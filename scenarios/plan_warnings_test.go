package scenarios

import (
	"slices"
	"strings"
	"testing"

	"lockstep/lock"
)

func TestWarningsForIgnoredKeys(t *testing.T) {
	for _, c := range []struct{ lock, world, ignored string }{
		{"queue", "{tick: 1s, lease: 5s, sentinels: 3, latency: 2ms}", "lease sentinels"},
		{"redis", "{timeout: 6s, lease: 5s, tree: {/a: x}, lag: 1s}", "timeout tree"},
		{"redlock", "{servers: 3, lag: 1s, down_after: 1s, disk: always}", "lag down_after"},
		{"table-lease", "{servers: 3, drift: 5, disk: never, patience: 1s}", "servers drift disk"},
		{`"= other ? 'redis' : 'table'"`, "{drift: 5, tick: 1s}", "tick"},
		{"table", "{servers: 1, tick: 500ms, timeout: 2s, latency: 1ms, jitter: 0s, lease: 2s, patience: 3s, disk: never, lag: 0s, sentinels: 0, down_after: 30s}", ""},
		{"redis", "{servers: 1, tick: 2s, timeout: 6s, latency: 1ms, jitter: 0s, lease: 2s, patience: 3s, disk: never, lag: 0s, drift: 5, sentinels: 0, down_after: 30s}", ""},
		{"redis", "{maxSessionTimeout: 1m}", "maxSessionTimeout"},
		{"= recipe", "{drift: 5, tick: 1s}", ""},
		{`"def acquire(my):\n  pause(my.lease)\ndef release(my):\n  pass\n"`, "{lease: 1s}", ""},
	} {
		p := mustBind(t, mustParse(t, "world: "+c.world+"\ntitle: t\nchapter: c\ngoal: g\nparams: {other: false, recipe: queue}\nlock: "+c.lock+
			"\nprocesses: 1\nscript: [start: all]\n"), nil)
		var got []string
		for _, w := range p.Warnings() {
			key, _, _ := strings.Cut(w.Source[w.Column-1:], ":")
			got = append(got, key)
			if w.Line != 1 || !strings.Contains(w.Found, `"`+key+`"`) {
				t.Errorf("%s: the warning does not point to its key: %v", c.lock, w)
			}
		}
		if !slices.Equal(got, strings.Fields(c.ignored)) {
			t.Errorf("%s: warned about %v, want %s", c.lock, got, c.ignored)
		}
	}
}

func TestWarningForCommaThatHidesKey(t *testing.T) {
	for line, column := range map[string]int{
		"params: {f: {default: false，about: x}}": 28,
		"params: {f: 你好、g: 1}":                   15,
		"params: {f: 你好，world}":                  0,
		`params: {f: "a，g: 1"}`:                  0,
		"tags: [a，b]":                            0,
		"text: 注意，c1：很慢":                         0,
	} {
		p := mustBind(t, mustParse(t, line+"\ntitle: t\nchapter: c\ngoal: g\nlock: queue\nprocesses: 1\nscript: [start: all]\n"), nil)
		got := 0
		for _, w := range p.Warnings() {
			got = w.Column
		}
		if got != column {
			t.Errorf("%s: got %v, want a warning in column %d", line, p.Warnings(), column)
		}
	}
}

func TestLessonsHaveNoWarnings(t *testing.T) {
	plans := lessonPlans(t)
	for _, name := range lock.Names() {
		s, err := ForLock(name)
		if err != nil {
			t.Fatal(err)
		}
		plans["recipe "+name] = mustBind(t, s, nil)
	}
	for name, p := range plans {
		if w := p.Warnings(); w != nil {
			t.Errorf("%s: %v", name, w)
		}
	}
}
