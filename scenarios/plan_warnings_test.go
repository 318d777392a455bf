package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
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
	for _, name := range recipe.Names() {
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

func TestWarningsForChangedValues(t *testing.T) {
	for step, want := range map[string]string{
		"stop: false":                                              `5:5: warning: "stop" always ends the run, and only prints "false"`,
		"stop: No":                                                 "always ends the run",
		"stop: = 1 > 2":                                            "always ends the run",
		"stop: 5s":                                                 `add the step "wait: 5s"`,
		"stop: holder":                                             `"crash: holder"`,
		"say: client #1 holds the lock":                            `5:17: warning: YAML drops "#1 holds the lock"`,
		"say: 客户端 #1":                                              `5:14: warning: YAML drops "#1"`,
		"say: the\n      C# client #two":                           `6:17: warning: YAML drops "#two"`,
		"say: hello # a comment, #1":                               "",
		"say: hello    #comment":                                   "",
		`say: "client #1"`:                                         "",
		"say: |\n      client #1":                                  "",
		"wait: 1s #comment":                                        "",
		"say: '{{ 4294967296 * 4294967296 }}'":                     "5:10: warning: the arithmetic in this expression overflows",
		"say: '{{ 9223372036854775807 + 1 }}'":                     "overflows",
		"say: '{{ -9223372036854775807 - 2 }}'":                    "overflows",
		"say: '{{ abs(-9223372036854775807 - 1) }}'":               "overflows",
		"say: '{{ sum([9223372036854775807, 1]) }}'":               "overflows",
		`say: '{{ duration("2000000h") + duration("2000000h") }}'`: "overflows",
		"expect: duration_ms + 9223372036854775807 + 1 < 0":        "overflows",
		"say: '{{ 9223372036854775806 + 1 }} {{ 1e300 * 2 }}'":     "",
		`expect: 'sum([1, 2], # * 2) == 6 && -abs(-2) + 1.5 == -0.5 && "a" + "b" == "ab"'`: "",
	} {
		p := mustBind(t, mustParse(t, "lock: queue\nprocesses: 1\nscript:\n  - start: all\n  - "+step+"\n"), nil)
		rec, err := Record(t.Context(), p, 0, nil, nil)
		if err != nil || !rec.Result.OK() {
			t.Fatalf("%s: the run failed (error %v)", step, err)
		}
		if got := p.Warnings(); len(got) != min(1, len(want)) || !strings.Contains(fmt.Sprint(got), want) {
			t.Errorf("%s: got %v, want %q", step, got, want)
		}
	}
}

func TestWarningsForUnknownNames(t *testing.T) {
	for line, want := range map[string]string{
		`always: [c2.phase != "holds"]`:                  `1:22: warning: no phase is called "holds" (did you mean "holding"?)`,
		`always: ['all([c1, c2], .phase != "waiting")']`: `no phase is called "waiting"; expected "not started", `,
		`always: ['c1.phase not in ["done", "Failed"]']`: `(did you mean "failed"?)`,
		`always: ['"held" in [c1.phase, c2.phase]']`:     `no phase is called "held"`,
		`expect: [c1.view != "expird"]`:                  `no session state is called "expird" (did you mean "expired"?)`,
		`expect: ['not ("C1" in holders)']`:              `no client is called "C1" (did you mean "c1"?)`,
		`expect: ['acquired != ["c2", "c3"]']`:           `no client is called "c3"; expected "c1" or "c2"`,
		`expect: ['acquired[0] != "a"']`:                 `no client is called "a"`,
		`expect: ['last(acquired[1:]) != "a"']`:          `no client is called "a"`,
		`expect: ['none(waiting, # == "a")']`:            `no client is called "a"`,

		`expect: ['c1.phase in ["running", "not started"]']`: "",
		`expect: ['c1.phase startsWith "hold"']`:             "",
		`expect: ['"c2" in holders']`:                        "",
		`expect: ['"c1!" in map(holders, # + "!")']`:         "",
		`expect: ['any(["a"], # == "a")']`:                   "",
	} {
		p := mustBind(t, mustParse(t, line+"\nlock: queue\nprocesses: 2\nscript: [start: all]\n"), nil)
		if got := p.Warnings(); (len(got) == 0) != (want == "") || !strings.Contains(fmt.Sprint(got), want) {
			t.Errorf("%s: got %v, want %q", line, got, want)
		}
	}
}

func TestNoWarningForClientThatParameterAdds(t *testing.T) {
	const source = "params: {n: 2}\nlock: queue\nprocesses: = n\nscript: [start: all]\nexpect: ['\"c3\" not in holders']\n"
	if got := mustBind(t, mustParse(t, source), nil).Warnings(); len(got) > 0 {
		t.Error(got)
	}
}

// A run adds its warnings to the recipe, so a smaller plan must share it, unless the lock depends on the number of clients.
func TestSmallerPlanSharesItsRecipe(t *testing.T) {
	for text, want := range map[string]bool{
		`"def acquire(my):\n  pass\ndef release(my):\n  pass\n"`: true,
		`"= 'semaphore?places=' + string(n)"`:                    false,
	} {
		p := mustBind(t, mustParse(t, "params: {n: 3}\nprocesses: = n\nlock: "+text+"\nscript: [start: all]\n"), nil)
		smaller := p.LimitClients(2)
		if shares := smaller.Recipe == p.Recipe; shares != want || len(smaller.Processes) != 2 {
			t.Errorf("%s: the plan for %v shares the recipe: %v, want %v", text, smaller.Processes, shares, want)
		}
	}
}
