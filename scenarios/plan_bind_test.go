package scenarios

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
)

// fullScenario uses most features of the scenario language.
const fullScenario = `
title: Everything
chapter: Tests
goal: One of each.
tags: [all, test]
source: https://example.org/report
text: |
  {{n}} processes with {{ timeout }}, {{fixed ? "fixed" : "broken"}}.
params:
  n: {default: 3, min: 3, max: 50}
  timeout: {default: 6s, max: 1m, about: how long a session lives}
  fixed: false
  recipe: {default: queue, oneof: [queue, herd]}
world:
  servers: 3
  tick: = timeout / 3
  timeout: = timeout
  latency: 2ms
  jitter: 500us
lock: = recipe
processes: = n
job:
  rounds: = n - 1
  hold: order
  give_up: = timeout * 1.5
script:
  - say: "{{n}} of them: go"
  - start: next
  - start: [c2, c3]
  - start: all
  - until: settled
  - until: c2 waits
  - until: nobody expired
  - release: holder
  - repeat: = n * 2
    do:
      - release: [c2, c1]
      - until: ended
  - if: = fixed
    do:
      - wait: 3s
      - say: fixed
    else:
      - wait: = timeout
  - crash: c1
  - pause: holder
  - restart: zk2
  - cut: {node: c1, from: zk3}
  - delay: {node: holder, by: 50ms}
  - drop reply: c1
  - jump clock: {node: c1, by: -5s}
  - predict: {ask: "Who of {{n}}?", choices: [c2, c3], answer: = next_holder, because: It is first.}
  - expect: max_holders == 1
expect:
  - max_holders == 1
  - requests.total == n*n + n
`

func mustParse(t *testing.T, src string) *Scenario {
	t.Helper()
	s, err := Parse("test.yaml", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func mustBind(t *testing.T, s *Scenario, values map[string]string) *Plan {
	t.Helper()
	p, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestParseHeader(t *testing.T) {
	s := mustParse(t, fullScenario)
	if s.Title != "Everything" || s.Chapter != "Tests" || s.Goal != "One of each." ||
		!slices.Equal(s.Tags, []string{"all", "test"}) || s.Source != "https://example.org/report" {
		t.Errorf("got %+v", s)
	}
	older := mustParse(t, strings.Replace(fullScenario, "goal:", "summary:", 1))
	if older.Goal != s.Goal {
		t.Errorf("an older file's summary is read as the goal %q", older.Goal)
	}
	var got []string
	for _, p := range s.Params {
		got = append(got, fmt.Sprintf("%s = %v: %s", p.Name, p.Default, p.Allowed()))
	}
	want := []string{
		"n = 3: an integer from 3 to 50",
		"timeout = 6s: a duration of at most 1m, such as 6s",
		"fixed = false: true or false",
		"recipe = queue: one of queue, herd",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestBind(t *testing.T) {
	p := mustBind(t, mustParse(t, fullScenario), nil)
	if want := "3 processes with 6s, broken."; p.Text != want {
		t.Errorf("text %q, want %q", p.Text, want)
	}
	if want := (WorldSettings{Servers: 3, Tick: 2 * time.Second, Timeout: 6 * time.Second, Latency: 2 * time.Millisecond, Jitter: 500 * time.Microsecond,
		Redis: defaultWorld(service.Of(recipe.ZooKeeper)).Redis}); !reflect.DeepEqual(p.World, want) {
		t.Errorf("world %+v, want %+v", p.World, want)
	}
	want := []JobTask{{Does: doRepeat, Times: 2, Do: []JobTask{{Does: doAcquire, For: 9 * time.Second}, {Does: doHold}, {Does: doRelease}}}}
	if got := p.Job("c1"); !reflect.DeepEqual(got, want) {
		t.Errorf("job %+v, want %+v", got, want)
	}
	if p.Lock != "queue" || !slices.Equal(p.Processes, []string{"c1", "c2", "c3"}) ||
		!slices.Equal(p.Servers, []string{"zk1", "zk2", "zk3"}) {
		t.Errorf("lock %s, processes %v, servers %v", p.Lock, p.Processes, p.Servers)
	}
	checkScript(t, p.Script,
		"say 3 of them: go",
		"start [next]",
		"start [c2 c3]",
		"start [all]",
		"until settled",
		"until c2 waits",
		"until nobody expired",
		"release [holder]",
		"repeat 6",
		"  release [c2 c1]",
		"  until ended",
		"wait 6s",
		"inject crash c1",
		"inject pause holder",
		"inject restart zk2",
		"inject cut c1 from zk3",
		"inject delay holder by 50ms",
		"inject drop reply c1",
		"inject jump clock c1 by -5s",
		"predict Who of 3? [c2 c3] = next_holder. It is first.",
		"expect max_holders == 1",
	)
	if len(p.Expect) != 2 || p.Expect[1].Text != "requests.total == n*n + n" || p.Expect[1].Pos != (Pos{56, 5}) {
		t.Errorf("expectations %+v", p.Expect)
	}
}

// checkScript compares the formatted steps with want.
func checkScript(t *testing.T, steps []ScriptStep, want ...string) {
	t.Helper()
	if got := formatSteps(steps, ""); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func formatSteps(steps []ScriptStep, indent string) []string {
	var lines []string
	for _, s := range steps {
		line := indent + s.Kind.String() + " "
		switch s.Kind {
		case Say:
			line += s.Text
		case Start, Release:
			line += fmt.Sprint(s.Targets)
		case Until:
			line += s.Until.String()
		case Repeat:
			line += fmt.Sprint(s.Count)
		case Wait:
			line += s.For.String()
		case Inject:
			line += s.Fault.String()
		case Predict:
			line += fmt.Sprintf("%s %v = %s. %s", s.Predict.Ask, s.Predict.Choices, s.Predict.Answer.Text, s.Predict.Because)
		case Check:
			line += s.Check.Text
		}
		lines = append(append(lines, line), formatSteps(s.Do, indent+"  ")...)
	}
	return lines
}

func TestBindValues(t *testing.T) {
	s := mustParse(t, fullScenario)
	p := mustBind(t, s, map[string]string{"n": "5", "timeout": "30s", "fixed": "true", "recipe": "herd"})
	if want := map[string]any{"n": 5, "timeout": 30 * time.Second, "fixed": true, "recipe": "herd"}; !reflect.DeepEqual(p.Params, want) {
		t.Errorf("got %v, want %v", p.Params, want)
	}
	if p.Lock != "herd" || len(p.Processes) != 5 || p.World.Tick != 10*time.Second {
		t.Errorf("lock %s, %d processes, tick %v", p.Lock, len(p.Processes), p.World.Tick)
	}
	if s := p.Script[9]; s.Kind != Wait || s.For != 3*time.Second {
		t.Errorf("step 9 is %v %v", s.Kind, s.For)
	}
	if again := mustBind(t, s, nil); len(again.Processes) != 3 {
		t.Error("binding changed the scenario")
	}
}

func TestBindErrors(t *testing.T) {
	s := mustParse(t, fullScenario)
	for _, c := range []struct {
		values map[string]string
		want   string
	}{
		{map[string]string{"n": "many"}, `test.yaml: parameter n: invalid value "many"; expected an integer from 3 to 50`},
		{map[string]string{"n": ""}, `test.yaml: parameter n: invalid value ""; expected an integer from 3 to 50`},
		{map[string]string{"n": "2"}, `test.yaml: parameter n: invalid value "2"; expected an integer from 3 to 50`},
		{map[string]string{"n": "99999999999999999999"}, `test.yaml: parameter n: invalid value "99999999999999999999"; expected an integer from 3 to 50`},
		{map[string]string{"timeout": "6"}, `test.yaml: parameter timeout: missing unit in duration 6; write 6s for seconds or 6ms for milliseconds`},
		{map[string]string{"fixed": "maybe"}, `test.yaml: parameter fixed: invalid value "maybe"; expected true or false`},
		{map[string]string{"recipe": "children"}, `test.yaml: parameter recipe: invalid value "children"; expected one of queue, herd`},
		{map[string]string{"timout": "6s"}, `test.yaml: there is no parameter timout (did you mean timeout?)`},
		{map[string]string{"x": "1", "fixed": "1"}, "test.yaml: parameter fixed: invalid value \"1\"; expected true or false\n" +
			"test.yaml: there is no parameter x; expected n, timeout, fixed or recipe"},
		{map[string]string{"timeout": "10s"}, `test.yaml:16:9: invalid duration 3.333333333s; expected a whole number of milliseconds
    tick: = timeout / 3
          ^`},
		{map[string]string{"timeout": "0s"}, `test.yaml:16:9: timeout / 3 evaluates to 0s; expected a duration from 1ms to 1000h
    tick: = timeout / 3
          ^
test.yaml:17:12: timeout evaluates to 0s; expected a duration from 1ms to 1000h
    timeout: = timeout
             ^
test.yaml:25:12: timeout * 1.5 evaluates to 0s; expected a duration from 1ns to 1000h
    give_up: = timeout * 1.5
             ^
test.yaml:44:15: timeout evaluates to 0s; expected a duration from 1ns to 1000h
        - wait: = timeout
                ^`},
	} {
		_, err := s.Bind(c.values)
		if err == nil || err.Error() != c.want {
			t.Errorf("%v: got\n%v\nwant\n%s", c.values, err, c.want)
		}
		if _, ok := errors.AsType[*mistake.Error](err); !ok {
			t.Errorf("%v: %T is not a *mistake.Error", c.values, err)
		}
	}
	noParams := mustParse(t, minimalScenario("", ""))
	_, err := noParams.Bind(map[string]string{"n": "1"})
	if want := "test.yaml: parameter n: this scenario has no parameters"; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

// minimalScenario returns a small valid scenario with additional top-level keys and steps.
func minimalScenario(top, steps string) string {
	return "title: T\nchapter: C\ngoal: S\ntext: T\nlock: queue\nprocesses: [A, B]\n" + top + "script:\n  - start: all\n" + steps
}

func TestBindDefaults(t *testing.T) {
	p := mustBind(t, mustParse(t, minimalScenario("", "")), nil)
	if want := (WorldSettings{Servers: 1, Tick: 2 * time.Second, Timeout: 6 * time.Second, Latency: time.Millisecond,
		Redis: defaultWorld(service.Of(recipe.ZooKeeper)).Redis}); !reflect.DeepEqual(p.World, want) {
		t.Errorf("world %+v, want %+v", p.World, want)
	}
	if got, want := p.Job("A"), []JobTask{{Does: doAcquire}, {Does: doHold}, {Does: doRelease}}; !reflect.DeepEqual(got, want) {
		t.Errorf("job %+v, want %+v", got, want)
	}
	if !slices.Equal(p.Processes, []string{"A", "B"}) || !slices.Equal(p.Servers, []string{"zk"}) {
		t.Errorf("processes %v, servers %v", p.Processes, p.Servers)
	}
}

// TestBindSteps checks the meaning of less obvious steps.
func TestBindSteps(t *testing.T) {
	const params = "params: {k: 2, who: B, yes: true}\n"
	for _, c := range []struct{ steps, want string }{
		{"  - start: = who\n", "start [B]"},
		{"  - release: '= [who, \"A\"]'\n", "release [B A]"},
		{"  - until: = who + \" waits\"\n", "until B waits"},
		{"  - until:   B    waits\n", "until B waits"},
		{"  - repeat: = k / 2\n    do: [{wait: 1s}]\n", "repeat 1|  wait 1s"},
		{"  - repeat: 0\n    do: [{wait: 1s}]\n", "repeat 0|  wait 1s"},
		{"  - wait: = duration(\"2s\") / k\n", "wait 1s"},
		{"  - crash: = who\n", "inject crash B"},
		{"  - cut: A\n", "inject cut A"},
		{"  - cut: zk\n", "inject cut zk"},
		{"  - cut: {node: zk, from: A}\n", "inject cut zk from A"},
		{"  - delay: {node: A, by: 0s}\n", "inject delay A by 0s"},
		{"  - if: false\n    do: [{say: no}]\n", ""},
		{"  - if: = yes\n    do:\n      - if: = not yes\n        do: [{say: a}]\n        else: [{say: b}, {say: c}]\n", "say b|say c"},
		{"  - if: = k > 5\n    do: [{start: c9}, {until: c9 waits}, {crash: c9}, {expect: c9.holds}, {repeat: = k - 9, do: [{wait: = -ms(duration(\"1s\"))}]}]\n", ""},
		{"  - say: |\n      one\n      {{k}} two\n", "say one\n2 two"},
		{"  - say: '{{ [k, who] }} {{k / 4}} {{duration(\"90s\")}}'\n", "say [2 B] 0.5 1m30s"},
	} {
		p := mustBind(t, mustParse(t, minimalScenario(params, c.steps)), nil)
		if got := strings.Join(formatSteps(p.Script[1:], ""), "|"); got != c.want {
			t.Errorf("%sgot %s, want %s", c.steps, got, c.want)
		}
	}
}

// TestEveryFaultIsAStep checks that a script can express every kind of fault.
func TestEveryFaultIsAStep(t *testing.T) {
	for _, word := range fault.Words() {
		kind, _ := fault.Parse(word)
		value := "A"
		if kind.Timed() {
			value = "{node: A, by: 50ms}"
		}
		p := mustBind(t, mustParse(t, minimalScenario("", "  - "+word+": "+value+"\n")), nil)
		if got := p.Script[1].Fault; got.Kind != kind || got.Node != "A" {
			t.Errorf("%s became %v", word, got)
		}
	}
}

// TestScenarioLimits checks that a scenario cannot demand excessive resources.
func TestScenarioLimits(t *testing.T) {
	for name, c := range map[string]struct{ src, want string }{
		"size":        {minimalScenario("", strings.Repeat("#", yamltree.MaxFileBytes)), "file is too large"},
		"steps":       {minimalScenario("", strings.Repeat("  - wait: 1s\n", maxSteps)), "too many steps"},
		"expressions": {minimalScenario("expect:\n"+strings.Repeat("  - true\n", maxExpressions+1), ""), "too many expressions"},
		"texts": {minimalScenario("params: {x: "+strings.Repeat("x", maxStringParamLen)+"}\n", "  - say: '"+
			strings.Repeat("{{"+strings.Repeat("x+", 50)+"x}}", 120)+"'\n"), "too much text"},
		"parameters":  {minimalScenario("params:\n"+strings.Repeat("  x1: 1\n", 1)+manyParams(maxParams+1), ""), "too many parameters"},
		"depth":       {minimalScenario("tags: "+strings.Repeat("[", 1000)+"\n", ""), "nested too deeply"},
		"block depth": {minimalScenario("tags:\n"+nestedMappings(100), ""), "nested too deeply"},
	} {
		_, err := Parse("test.yaml", []byte(c.src))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %.300v, want ... %s ...", name, err, c.want)
		}
	}
	if p := mustBind(t, mustParse(t, strings.Replace(minimalScenario("", ""), "[A, B]", "20000", 1)), nil); p.Processes[19_999] != "c20000" {
		t.Errorf("the last of 20000 is %s", p.Processes[19_999])
	}
}

func manyParams(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "  p%d: 1\n", i)
	}
	return b.String()
}

func nestedMappings(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "%sa:\n", strings.Repeat(" ", i+1))
	}
	return b.String()
}
