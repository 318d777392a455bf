package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

// Every lesson has a card that shows values from the run and refers to valid runs, with the default parameters and with
// fixed=true.
func TestEveryLessonHasSummary(t *testing.T) {
	for name, p := range lessonPlans(t) {
		c := p.Card
		if c.Term == "" || c.Means == "" || len(c.observation.parts) < 2 {
			t.Errorf("%s needs a card with term, means, and a saw that shows a {{result}} (see docs/scenarios.md#summary)", name)
		}
		for _, piece := range c.observation.parts {
			if f := piece.formula; f != nil {
				if _, err := f.Eval(resultEnv(p, sampleResult(p), nil), p.Params); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
		for _, a := range []*RunRef{p.Next(), c.Compare, c.Try} {
			if a == nil {
				continue
			}
			if _, err := p.Resolve(a); err != nil {
				t.Errorf("%s: Resolve(%+v): %v", name, a, err)
			}
		}
	}
}

const turnsCard = "params: {n: 3, fixed: false}\ncard:\n  term: Turns\n  means: One after the other, {{n}} times.\n"

func TestCardTextAndErrors(t *testing.T) {
	for saw, want := range map[string]string{
		"": "Turns: One after the other, 3 times.",
		"  saw: '{{requests.total * n}} of {{n}}'": "Turns: One after the other, 3 times.\n12 of 3",
		"  saw: nothing\n  next: '{{n}} more'":     "Turns: One after the other, 3 times.\nnothing\nNext: 3 more",
	} {
		p := mustBind(t, mustParse(t, minimalScenario(turnsCard+saw+"\n", "")), nil)
		r := &Result{}
		r.setObservation(p.Card, map[string]any{"requests": map[string]int{"total": 4}}, false)
		if got := strings.Join(p.Card.Lines(r), "\n"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	for saw, want := range map[string]string{
		"  saw: '{{request.total}}'": "did you mean requests?",
		"  saw: '{{n'":               `unclosed "{{"`,
		"  see: x":                   `unknown key "see"; expected term, means, result, saw, outcome, next, compare, try, when or show`,
		"  next: '{{max_holders}}'":  "max_holders",
		"  next: {m: 4}":             `unknown parameter "m"; expected fixed or n`,
		"  next: {n: many}":          `"many"; expected an integer`,
		"  try: herd":                `"herd"; expected parameter values, such as {n: 100}`,
		"  compare: herds":           `unknown lesson "herds" (did you mean herd?)`,
		"  compare: [herd]":          "unexpected list; expected a lesson's name, or a mapping of parameter values",
	} {
		if _, err := Parse("test.yaml", []byte(minimalScenario(turnsCard+saw+"\n", ""))); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", saw, err, want)
		}
	}
}

// Next returns the run on the card, unless the plan already has those values. For a lesson without such a run, it
// returns the next lesson.
func TestPlanNext(t *testing.T) {
	const next = "  next: {fixed: true}\n  try: {n: 7, fixed: = not fixed}\n  compare: herd\n"
	s := mustParse(t, minimalScenario(turnsCard+next, ""))
	p := mustBind(t, s, nil)
	if got := fmt.Sprint(p.Next().Settings(), p.Card.Try.Settings(), p.Card.Compare.Lesson); got != "[fixed=true] [fixed=true n=7]herd" {
		t.Errorf("got references %s", got)
	}
	fixed, err := p.Resolve(p.Next())
	if err != nil || fixed.Params["fixed"] != true || fixed.Params["n"] != 3 {
		t.Errorf("Resolve(Next()) = %v, %v", fixed.Params, err)
	}
	if a := fixed.Next(); a != nil {
		t.Errorf("Next of the fixed plan = %+v, want nil", a)
	}
	herd, err := Lesson("herd")
	if err != nil {
		t.Fatal(err)
	}
	if a := mustBind(t, herd, nil).Next(); a == nil || a.Lesson != "queue" {
		t.Errorf("Next of herd = %+v, want queue", a)
	}
	last, err := Lesson("failover")
	if err != nil {
		t.Fatal(err)
	}
	if a := mustBind(t, last, map[string]string{"service": "database"}).Next(); a != nil {
		t.Errorf("Next of the last lesson's last run = %+v, want nil", a)
	}
}

// The observation for the suggested values comes from a second run and is aligned with the first.
func TestCardSuggestedValues(t *testing.T) {
	const card = "params: {n: {default: 3, min: 1}}\ncard:\n  term: Turns\n  means: One after the other.\n" +
		"  saw: '{{n}} programs: {{requests.total}} requests, {{len(acquired)}} got it'\n  try: {n: 12}\n"
	src := strings.Replace(minimalScenario(card, "  - until: settled\n  - repeat: = n\n    do: [{release: holder}, {until: settled}]\n"), "[A, B]", "= n", 1)
	p := mustBind(t, mustParse(t, src), nil)
	r, err := RunInSimulator(t.Context(), p, 1)
	if err != nil {
		t.Fatal(err)
	}
	suggested, err := p.RunSuggested(t.Context(), r)
	if err != nil {
		t.Fatal(err)
	}
	want := " 3 programs: 13 requests,  3 got it\n12 programs: 58 requests, 12 got it"
	if got := strings.Join(p.Card.Observations(r, suggested), "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
