package scenarios

import (
	"context"
	"os"
	"regexp"
	"strings"
	"testing"

	"lockstep/scenarios/internal/expression"
	"lockstep/trace/fault"
)

func readDocs(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../docs/scenarios.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func docsExample(t *testing.T) string {
	t.Helper()
	_, after, _ := strings.Cut(readDocs(t), "```yaml\n")
	example, _, _ := strings.Cut(after, "```")
	return example
}

// TestDocsExample checks that the example in docs/scenarios.md is valid and meets its expectations.
func TestDocsExample(t *testing.T) {
	example := docsExample(t)
	for _, values := range []map[string]string{nil, {"n": "1"}, {"n": "50"}} {
		p := mustBind(t, mustParse(t, example), values)
		world, err := Simulate(p.Setup(1, false))
		if err != nil {
			t.Fatal(err)
		}
		r, err := Run(context.Background(), p, world, 1)
		world.Close()
		if err != nil {
			t.Fatal(err)
		}
		if !r.OK() {
			t.Errorf("%v: %+v", values, r.Expectations)
		}
	}
}

// TestDocsErrorExample checks that the error shown in docs/scenarios.md is the actual message.
func TestDocsErrorExample(t *testing.T) {
	_, err := Parse("turns.yaml", []byte(strings.Replace(docsExample(t), "start: next", "start: nxt", 1)))
	if err == nil {
		t.Fatal("no error")
	}
	shown := "    " + strings.ReplaceAll(err.Error(), "\n", "\n    ")
	if !strings.Contains(readDocs(t), shown) {
		t.Errorf("the manual does not show\n%s", shown)
	}
}

// TestDocsCoverScenarioLanguage checks that docs/scenarios.md mentions the keywords of the scenario language.
func TestDocsCoverScenarioLanguage(t *testing.T) {
	docs := readDocs(t)
	mentions := func(prefix string, words ...string) {
		for _, word := range words {
			if !strings.Contains(docs, prefix+word) {
				t.Errorf("%q is missing", prefix+word)
			}
		}
	}
	inTable := func(prefix string, words ...string) {
		for _, word := range words {
			if !regexp.MustCompile("(?m)^\\| ([^|]*, )?`" + prefix + word).MatchString(docs) {
				t.Errorf("no table describes %q", prefix+word)
			}
		}
	}
	inTable("", sectionNames...)
	inTable("", "servers", "tick", "timeout", "latency", "jitter", "tree", "rounds", "hold", "give_up", "step_back", "writes",
		"lease", "patience", "disk", "lag", "drift", "sentinels", "down_after")
	inTable("", fault.Words()...)
	mentions("`", taskKeywords...)
	mentions("`", stepKeywords[:10]...)
	inTable("", stateNames[:Idle]...)
	inTable("c2 ", stateNames[Idle:]...)
	mentions("`", Somebody, Everybody, Nobody, AllProcesses, NextProcess, TheHolder)
	mentions("`", expression.Functions...)
	mentions("`", resultNames...)
	mentions("c1.", expression.Members(procEnv{})...)
}
