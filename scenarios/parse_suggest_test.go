package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/scenarios/internal/guess"
)

// scenarioWith returns a valid scenario to which a top-level entry has been added, or in which it replaces one.
func scenarioWith(entry string) string {
	key, _, _ := strings.Cut(entry, ":")
	lines := slices.DeleteFunc([]string{"lock: queue", "processes: 2", "script: [start: all]"}, func(line string) bool {
		return strings.HasPrefix(line, key+":")
	})
	return strings.Join(append(lines, entry), "\n")
}

func errorsOf(src string) Errors {
	_, err := Parse("t.yaml", []byte(src))
	all, _ := err.(Errors)
	return all
}

// placeFormats lists, for each place, the top-level entries in which its words can appear.
var placeFormats = map[guess.Place][]string{
	guess.Top:         {"%s"},
	guess.World:       {"world: {%s}"},
	guess.Param:       {"params: {p: {%s}}"},
	guess.Job:         {"job: {%s}", "processes: {c1: {%s}}"},
	guess.Task:        {"job: [{%s}]"},
	guess.Acquire:     {"job: [acquire: {%s}]"},
	guess.Hold:        {"job: [hold: {%s}]"},
	guess.Step:        {"script: [{%s}]", "script: [{%s, repeat: 2}]"},
	guess.Fault:       {"script: [delay: {%s}]", "script: [drop reply: {%s}]"},
	guess.Question:    {"script: [predict: {%s}]"},
	guess.Lock:        {"lock: %s"},
	guess.Node:        {"script: [start: '%s']", "script: [crash: '%s']\nworld: {servers: 3}", "script: [until: '%s waits']"},
	guess.RunState:    {"script: [until: %s]"},
	guess.ClientState: {"script: [until: c1 %s]"},
	guess.Result:      {"expect: ['%s']", "expect: ['len(%s) > 0']", "expect: ['%s > 0']"},
	guess.ClientField: {"expect: [c1.%s]", `expect: ['c1.%s == "done"']`},
}

// isFirstChoice reports whether hint is the one that a guess gets where every word is usable.
func isFirstChoice(at guess.Place, word string, hint guess.Hint) bool {
	first, _ := guess.For(at, word, func(string) bool { return true })
	return first == hint
}

func TestEveryGuessGetsAValidSuggestion(t *testing.T) {
	guess.Each(func(at guess.Place, word string, hint guess.Hint) {
		if hint.Example != "" {
			format := placeFormats[cmp.Or(hint.MovesTo, at)][0]
			if errs := errorsOf(scenarioWith(fmt.Sprintf(format, hint.Example))); errs != nil {
				t.Errorf("the example for %q is invalid: %v", word, errs)
			}
		}
		if !isFirstChoice(at, word, hint) {
			return
		}
		if !slices.ContainsFunc(placeFormats[at], func(format string) bool { return leadsTo(at, format, word, hint) }) {
			t.Errorf("%q in %q does not lead to %+v", word, placeFormats[at], hint)
		}
	})
}

// leadsTo reports whether a guess in the given entry gets its hint, and whether the hint's word is valid there.
func leadsTo(at guess.Place, format, word string, hint guess.Hint) bool {
	isKey := at < guess.Lock
	parse := func(word string) Errors {
		if !isKey {
			return errorsOf(scenarioWith(fmt.Sprintf(format, word)))
		}
		return errorsOf(fmt.Sprintf(format, word+": x")) // alone, so that the right key is not taken
	}
	isSuggested := slices.ContainsFunc(parse(word), func(e *Error) bool { return strings.Contains(e.Suggestion, cmp.Or(hint.Word, hint.Example)) })
	switch {
	case !isSuggested || hint.Word == "":
		return isSuggested
	case isKey: // the value x may be invalid
		isUnknown := func(e *Error) bool {
			return strings.HasPrefix(e.Found, "unknown") && strings.HasSuffix(e.Found, quote(hint.Word))
		}
		return !slices.ContainsFunc(parse(hint.Word), isUnknown)
	}
	return parse(hint.Word) == nil
}

func TestSuggestionsForOtherForms(t *testing.T) {
	for entry, want := range map[string]string{
		"nodes: 3":                            `"world: {servers: 3}"`, // "processes" is taken
		"Session-Timeout: 2s":                 `"world: {timeout: 6s}"`,
		"faults: [crash]":                     `"- crash: c1" in the script`,
		"job: {sessionTimeout: 2s}":           `"world: {timeout: 6s}" at the top level`,
		"job: [acquire, sleep 2s]":            `"wait: 2s"`,
		"script: [crash c1]":                  `"crash: c1"`,
		"script: [drop reply c2]":             `"drop reply: c2"`,
		"script: ['sleep:1s']":                `"wait: 1s"`,
		"script: [c2: kill]":                  `"crash: c2"`,
		"script: [delay: 1s]":                 `"wait: 1s"`,
		"script: [pause: 1s]":                 `"wait: 1s"`,
		"script: [until: 5s]":                 `"wait: 5s"`,
		"script: [wait: c1 holds]":            `"until: c1 holds"`,
		"script: [until: c1.holds]":           "c1 holds",
		"script: [until: c2 has the lock]":    "c2 holds",
		"script: [until: c2 is waiting]":      "c2 waits",
		"script: [until: c1 does not hold]":   "",
		"script: [start: 'c1, c2']":           "[c1, c2]",
		"script: [pause: {node: c1, for: 1}]": `"- wait: 2s" in the script`,
		"expect: [max_holders = 1]":           `"max_holders == 1"`,
		"expect: [max_holders: 1]":            `"max_holders == 1"`,
		"expect: [mutual_exclusion: true]":    `"violations == 0"`,
		"expect: [holder: c2]":                `"c2.holds"`,
		"expect: [c2 holds the lock]":         `"c2.holds"`,
		"always: [mutual_exclusion]":          "", // an invariant cannot use results
	} {
		if errs := errorsOf(scenarioWith(entry)); len(errs) != 1 || errs[0].Suggestion != want {
			t.Errorf("%s: got %v, want one error that suggests %s", entry, errs, want)
		}
	}
}

func TestThreeKeysMakeAScenario(t *testing.T) {
	s := mustParse(t, "lock: queue\nprocesses: 2\nscript:\n  - start: all\n  - until: settled\n  - stop\n  - crash: c1\n")
	rec := mustRecord(t, mustBind(t, s, nil))
	if s.Title != "test" || !slices.Equal(rec.Result.Acquired, []string{"c1"}) {
		t.Errorf("the title is %q, and %v acquired the lock", s.Title, rec.Result.Acquired)
	}
	var saved strings.Builder
	if err := rec.Save(&saved); err != nil || strings.Contains(saved.String(), "chapter:") || strings.Contains(saved.String(), "goal:") {
		t.Errorf("saved with error %v:\n%s", err, &saved)
	}
	if _, err := s.WithExpectation("true", "nothing").Bind(nil); err != nil {
		t.Error(err)
	}
}

func TestLessonsHaveTheOptionalHeadings(t *testing.T) {
	for _, name := range Names() {
		s, err := Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		if s.sections["title"] == nil || s.Chapter == "" || s.Goal == "" {
			t.Errorf("%s lacks a title, a chapter or a goal", name)
		}
	}
}

func TestStopThatNamesANodeHasAWarning(t *testing.T) {
	for step, want := range map[string]int{"stop: c1": 1, "stop: zk": 1, "stop: The end": 0, "stop": 0} {
		warnings := mustBind(t, mustParse(t, scenarioWith("script: [start: all, "+step+"]")), nil).Warnings()
		if len(warnings) != want {
			t.Errorf("%s: got %v, want %d warnings", step, warnings, want)
		}
	}
}
