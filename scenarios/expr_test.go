package scenarios

import (
	"testing"

	"lockstep/scenarios/internal/expression"
)

// TestExpectationEval checks the outcome of an expectation and the value that it reports.
func TestExpectationEval(t *testing.T) {
	results := func(p *Plan) map[string]any {
		env := resultEnv(p, sampleResult(p), nil)
		env["requests"] = map[string]int{"total": 12}
		env["acquired"] = []string{"A", "B"}
		env["max_holders"] = 1
		return env
	}
	for _, c := range []struct {
		text string
		ok   bool
		got  any
	}{
		{"requests.total == 12", true, 12},
		{"requests.total == n * n", false, 12},
		{"requests.total + 1 < n", false, 13},
		{"1 < max_holders < 3", false, false},
		{"acquired[0] == \"A\"", true, "A"},
		{"\"A\" in acquired", true, "[A B]"},
		{"\"A\" not in acquired", false, "[A B]"},
		{"A.phase in [\"done\", \"failed\"]", false, "not started"},
		{"13 == requests.total", false, 12},
		{"len(acquired) == 2 and max_holders == 1", true, true},
		{"not A.holds", true, true},
		{"A.phase == \"done\"", false, "not started"},
		{"A.acquired_ms < T + slack", true, 0},
		{"tick == 2000", true, 2000}, // the result, not the parameter
		{"all(acquired, # != \"C\")", true, true},
		{"requests.delete == 0", true, 0},
		{"acquired == [\"A\"]", false, "[A B]"},
	} {
		s := mustParse(t, minimalScenario("params: {n: 3, tick: 2s}\nexpect:\n  - '"+c.text+"'\n", ""))
		p := mustBind(t, s, nil)
		ok, got, err := p.Expect[0].Eval(results(p))
		if err != nil || ok != c.ok || expression.Format(got) != expression.Format(c.got) {
			t.Errorf("%s: got %v, %v, %v; want %v, %v", c.text, ok, got, err, c.ok, c.got)
		}
	}
	p := mustBind(t, mustParse(t, minimalScenario("expect: [max_holders == 1]\n", "")), nil)
	if _, _, err := p.Expect[0].Eval(nil); err == nil || err.Error() != "max_holders has no value" {
		t.Errorf("without results: %v", err)
	}
}

func TestAnswerEval(t *testing.T) {
	for _, c := range []struct {
		text string
		want string
	}{
		{"= next_holder", "B"},
		{"= requests.total * n", "36"},
		{"'= acquired[0] == \"A\" ? \"yes\" : \"no\"'", "yes"},
	} {
		p := mustBind(t, mustParse(t, minimalScenario("params: {n: 3}\n", "  - predict: {ask: What?, answer: "+c.text+"}\n")), nil)
		got, err := p.Script[1].Predict.Answer.Eval(map[string]any{"next_holder": "B", "requests": map[string]int{"total": 12}, "acquired": []string{"A"}})
		if err != nil || expression.Format(got) != c.want {
			t.Errorf("%s: got %v, %v; want %s", c.text, got, err, c.want)
		}
	}
}
