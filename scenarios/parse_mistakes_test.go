package scenarios

import (
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

func scenarioWithParams(entry string) string {
	return scenarioWith("params: {n: 2, t: 5s, fixed: true, who: c1, kind: herd}\n" + entry)
}

// beginnerMistakes maps an invalid entry to a part of its error.
var beginnerMistakes = map[string]string{
	"expect: [holders == 'c2']":            `list and string) (did you mean "c2 in holders" or "holders == [c2]"?)`,
	"expect: [c2 != holders]":              `"c2 not in holders" or "holders != [c2]"`,
	"expect: [holders contains c2]":        `"c2 in holders"`,
	"expect: [waiting > 0]":                `(did you mean "len(waiting) > 0"?)`,
	"expect: [requests == 8]":              `record and int) (did you mean "requests.total == 8"?)`,
	"expect: [c1 == 'done']":               "record and string",
	"expect: [duration_ms < 10s]":          `"duration_ms < 10000"`,
	"expect: [0 < c2.acquired_ms < 1.5 s]": `"0 < c2.acquired_ms < 1500"`,
	"expect: [x < 10s]":                    "10000 for a time in milliseconds, or duration('10s')",
	"script: [wait: = t + 1m30s]":          `"t + duration('1m30s')"`,

	"expect: ['filter([c1, c2], .holds) == holders']": "both as names and for their fields",

	"script: [finish: true]": `a holder also needs a "release" step, or a job such as "job: {hold: 1s}"`,

	"script: [crash: [c1, c9]]":     `unknown client or server "c9"`,
	"script: [expire: [c1, zk]]":    `unknown client "zk"`,
	"script: [crash: [c1, c1]]":     "duplicate",
	"script: [crash: []]":           "empty list",
	"script: [crash: [holder, c1]]": "cannot be combined",
	"script: [cut: 'c1, c2']":       "did you mean [c1, c2]?",

	"processes: n":              `"= n"`,
	"processes: n + 1":          `"= n + 1"`,
	"processes: ${n}":           `"= n"`,
	"processes: '{{n}}'":        `"= n"`,
	"processes: {{n}}":          `write "= n"`,
	"processes: t":              "expected an integer",
	"lock: kind":                `"= kind"`,
	"world: {timeout: {{ t }}}": `write "= t"`,
	"job: {hold: t / 2}":        `"= t / 2"`,
	"job: {writes: fixed}":      `"= fixed"`,
	"script: [crash: who]":      `"= who"`,
	"text: {{n}} clients":       "must be in quotes",

	"new_session: true":              `"world: {new_session: true}"`,
	"lock: redis\npatience: 1s":      `"world: {patience: 1s}"`,
	"world: {hold: 1s}":              `"job: {hold: 1s}" at the top level`,
	"job: {new_session: yes}":        `"world: {new_session: yes}" at the top level`,
	"processes: {c1: {timeout: 2s}}": `the session timeout belongs in "world"`,
}

func TestBeginnerMistakesNameTheRightForm(t *testing.T) {
	for entry, want := range beginnerMistakes {
		if errs := errorsOf(scenarioWithParams(entry)); len(errs) != 1 || !strings.Contains(errs[0].Message(), want) {
			t.Errorf("%s: got %v, want one error with %s", entry, errs, want)
		}
	}
}

func resultWithEntry(t *testing.T, entry string) *Result {
	t.Helper()
	s, err := Parse("t.yaml", []byte(scenarioWithParams(entry)))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := RunInSimulator(t.Context(), plan, 1)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSuggestedAnswerIsValid(t *testing.T) {
	const entry = "script: [start: all, predict: {ask: Who, answer: %q}, until: ended]"
	for answer, want := range map[string]string{
		"= c2":                 "= 'c2'",
		"= c1.holds ? c1 : c2": "= c1.holds ? 'c1' : 'c2'",
		"= requests":           "= requests.total",
	} {
		errs := errorsOf(scenarioWithParams(fmt.Sprintf(entry, answer)))
		if len(errs) != 1 || errs[0].Suggestion != `"`+want+`"` {
			t.Errorf("%s: got %v, want one error that suggests %s", answer, errs, want)
		}
		if r := resultWithEntry(t, fmt.Sprintf(entry, want)); len(r.Predictions) != 1 {
			t.Errorf("%s: got the predictions %+v, want one", want, r.Predictions)
		}
	}
}

// suggestedStep matches a step that an error suggests.
var suggestedStep = regexp.MustCompile(`"(?:- )?((?:until|cut|delay): [^"]+)"`)

func TestSuggestedStepsDoWhatWasMeant(t *testing.T) {
	const entry = "world: {servers: 3}\njob: {hold: 1s}\nscript: [start: all, %s]\nexpect: [%q]"
	for _, c := range []struct{ step, want, outcome string }{
		{"finish: true", "until: ended", "len(acquired) == 2"},
		{"finish", "until: ended", "len(acquired) == 2"},
		{"complete: all", "until: ended", "len(acquired) == 2"},
		{"finish: c2", "until: c2 done", "c2 in acquired"},
		{"cut: {node: zk1, from: [zk2, zk3]}", "cut: {node: zk1, from: zk2}, cut: {node: zk1, from: zk3}", "violations == 0"},
		{"delay: {node: c1, from: [zk2], by: 1s}", "delay: {node: c1, from: zk2, by: 1s}", "violations == 0"},
	} {
		errs := errorsOf(scenarioWithParams(fmt.Sprintf(entry, c.step, c.outcome)))
		if len(errs) != 1 {
			t.Errorf("%s: got %v, want one error", c.step, errs)
			continue
		}
		var steps []string
		for _, match := range suggestedStep.FindAllStringSubmatch(errs[0].Message(), -1) {
			steps = append(steps, match[1])
		}
		if got := strings.Join(steps, ", "); got != c.want {
			t.Errorf("%s: got %v, want it to suggest %s", c.step, errs, c.want)
		} else if r := resultWithEntry(t, fmt.Sprintf(entry, got, c.outcome)); !r.Expectations[0].OK {
			t.Errorf("%s: got %+v", got, r.Expectations[0])
		}
	}
}

func TestComparedClientMeansItsName(t *testing.T) {
	for text, want := range map[string]bool{
		"holders == [c1]":                 true,
		"holders != [c1]":                 false,
		"[w-2, '张三'] == waiting":          true,
		"c1 in holders and c1.holds":      true,
		"张三 not in waiting":               false,
		"acquired[0] == c1":               true,
		"first(waiting) in [c1, w-2]":     true,
		"who == (fixed ? c1 : w-2)":       true,
		"any(waiting, # == c1)":           false,
		"all([w-2, 张三], # in waiting)":    true,
		"all([c1], #.phase == 'holding')": true,
	} {
		r := resultWithEntry(t, fmt.Sprintf("processes: [c1, w-2, 张三]\nexpect: [%q]", text))
		if got := r.Expectations[0]; got.OK != want {
			t.Errorf("got %+v, want %t", got, want)
		}
	}
}

func TestFaultWithListEqualsSeparateFaults(t *testing.T) {
	const script = "processes: 3\nscript: [start: all, until: settled, %s, release: c1, until: ended]"
	for list, separate := range map[string]string{
		"crash: [c2, c3]":                 "crash: c2, crash: c3",
		`expire: "= ['c3', 'c2']"`:        "expire: c3, expire: c2",
		"cut: [c2, c3]":                   "cut: c2, cut: c3",
		"delay: {node: [c1, c2], by: 1s}": "delay: {node: c1, by: 1s}, delay: {node: c2, by: 1s}",
	} {
		got, want := resultWithEntry(t, fmt.Sprintf(script, list)), resultWithEntry(t, fmt.Sprintf(script, separate))
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", list, got, want)
		}
	}
}

func TestUnmetConditionSaysWhatToWrite(t *testing.T) {
	const script = "script: [start: c1, until: settled, %s]"
	for _, c := range []struct{ steps, advice, fixed string }{
		{"crash: c1, until: c1 expired", `"until: ended"`, "crash: c1, until: ended, expect: session.expired == 1"},
		{"crash: c1, until: somebody expired", `"until: ended"`, "crash: c1, until: ended, expect: c1.expired_ms > 0"},
		{"pause: c1, until: c1 expired", `"resume: c1"`, "pause: c1, wait: 10s, resume: c1, until: c1 expired"},
		{"cut: c1, until: c1 expired", "when it reconnects", "cut: c1, wait: 10s, heal: c1, until: c1 expired"},
		{"crash: c1, until: c1 waits", `"restart: c1"`, "crash: c1, restart: c1, until: c1 waits"},
		{"until: everybody connected", `"start: c2"`, "start: c2, until: everybody connected"},
	} {
		if r := resultWithEntry(t, fmt.Sprintf(script, c.steps)); r.OK() || !strings.Contains(fmt.Sprint(r.Expectations), c.advice) {
			t.Errorf("%s: got %v, want a failure with %s", c.steps, r.Expectations, c.advice)
		}
		if r := resultWithEntry(t, fmt.Sprintf(script, c.fixed)); !r.OK() {
			t.Errorf("%s: %v", c.fixed, r.Expectations)
		}
	}
}
