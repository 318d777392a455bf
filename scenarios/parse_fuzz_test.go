package scenarios

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
)

func addSeedFiles(f *testing.F, pattern string) {
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		f.Fatalf("%s: %d files, %v", pattern, len(files), err)
	}
	for _, file := range files {
		src, err := os.ReadFile(file)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(src)
	}
}

// FuzzParse checks that parsing any input terminates and is deterministic, and that a parsed scenario can be bound.
func FuzzParse(f *testing.F) {
	addSeedFiles(f, "lessons/*.yaml")
	addSeedFiles(f, "testdata/broken/*.yaml")
	f.Add([]byte("%YAML 1.2\n---\n" + editedSample("[A, B]", "\n  A: &j {hold:\t1 s}\n  w-1: {<<: *j}") + "...\n"))
	for entry := range beginnerMistakes {
		f.Add([]byte(scenarioWithParams(entry)))
	}
	f.Add([]byte(scenarioWith("script: [start: all, delay: {node: [c1, c2], from: zk, by: 1s}, crash: [c2, zk]]")))
	f.Fuzz(func(t *testing.T, src []byte) {
		s, err := Parse("fuzz.yaml", src)
		again, errAgain := Parse("fuzz.yaml", src)
		if err != nil {
			if errAgain == nil || err.Error() != errAgain.Error() {
				t.Fatalf("first parse: %v\nsecond parse: %v", err, errAgain)
			}
			for _, e := range err.(mistake.Errors) {
				if e.Line < 1 || e.Column < 1 || e.Found == "" {
					t.Fatalf("incomplete: %+v", e)
				}
			}
			return
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatalf("parsed, but does not bind: %v", err)
		}
		q, err := again.Bind(nil)
		if err != nil || !reflect.DeepEqual(stripPlan(p), stripPlan(q)) {
			t.Fatalf("first plan: %+v\nsecond plan: %+v, %v", p, q, err)
		}
	})
}

// stripPlan returns a copy of p without its scenario and the compiled expressions of its script, card and expectations.
func stripPlan(p *Plan) Plan {
	c := *p
	c.Scenario = nil
	c.formulas = nil
	c.Card.result = stripTemplate(p.Card.result)
	c.Card.observation = stripTemplate(p.Card.observation)
	c.Card.outcome = stripTemplate(p.Card.outcome)
	c.Card.premise = stripExpectation(p.Card.premise)
	c.Script = stripSteps(p.Script)
	c.Expect = nil
	for _, e := range p.Expect {
		c.Expect = append(c.Expect, Expectation{Pos: e.Pos, Text: e.Text})
	}
	return c
}

// stripTemplate keeps the names that each formula uses, but not its program, whose functions are never equal.
func stripTemplate(t template) template {
	stripped := template{params: t.params}
	for _, part := range t.parts {
		if f := part.formula; f != nil {
			part.formula = &expression.Formula{ResultType: f.ResultType, Names: f.Names, Fields: f.Fields}
		}
		stripped.parts = append(stripped.parts, part)
	}
	return stripped
}

func stripExpectation(e *Expectation) *Expectation {
	if e == nil {
		return nil
	}
	return &Expectation{Pos: e.Pos, Text: e.Text}
}

func stripSteps(steps []ScriptStep) []ScriptStep {
	var list []ScriptStep
	for _, s := range steps {
		s.Do = stripSteps(s.Do)
		s.Check = stripExpectation(s.Check)
		s.premise = premise{stripExpectation(s.premise.when), stripExpectation(s.premise.finally)}
		if s.Predict != nil {
			q := *s.Predict
			q.Answer = &Answer{Pos: q.Answer.Pos, Text: q.Answer.Text}
			s.Predict = &q
		}
		list = append(list, s)
	}
	return list
}

// FuzzExpression checks that evaluating any accepted expression terminates and is deterministic.
func FuzzExpression(f *testing.F) {
	for _, text := range []string{
		"max_holders == 1", "requests.total == n*n + n", `all(acquired, # != "c1")`, "n > 1 ? t : t * 2",
		"c1.acquired_ms - c2.crashed_ms < ms(t) / 2", `acquired[0] in ["c1", "c2"]`, "1 < n < 3", "t / 3 * n % 2",
		`count(acquired, # startsWith "c")`, "-n ** 2.5 // x", "let a = n; a", "map(acquired, {# + #})", "#", "n..9",
		"sum(map(acquired, len(#)))", "first(acquired)?.x", `duration("2s") > t`, "int(\"x\")", "acquired[1:2]",
		"holders == [c1]", "all([c1, c2], # in acquired and #.holds)", "map([c1], [#, #]) != holders", "holders == 'c2'", "duration_ms < 1m30s",
	} {
		f.Add(text)
	}
	values := map[string]any{"n": 2, "t": 6 * time.Second, "fixed": true, "who": "c1"}
	plan := &Plan{Recipe: new(recipe.Recipe), Processes: []string{"c1", "c2"}}
	results := resultEnv(plan, sampleResult(plan), nil)
	results["acquired"] = []string{"c1", "c2", "c1"}
	f.Fuzz(func(t *testing.T, text string) {
		formula, exprErr := expression.Compile(text, expression.Scope{Values: results, Fallback: values, Clients: plan.Processes})
		if exprErr != nil {
			if exprErr.Found == "" || exprErr.Offset < 0 {
				t.Fatalf("incomplete: %+v", exprErr)
			}
			return
		}
		got, err := formula.Eval(results, values)
		again, errAgain := formula.Eval(results, values)
		if (err == nil) != (errAgain == nil) || expression.Format(got) != expression.Format(again) {
			t.Fatalf("first evaluation: %v, %v; second: %v, %v", got, err, again, errAgain)
		}
		formula.Explain(results, values)
	})
}
