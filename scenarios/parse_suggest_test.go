package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/guess"
)

// scenarioWith returns a valid scenario to which top-level entries have been added, or in which they replace others.
func scenarioWith(entry string) string {
	lines := slices.DeleteFunc([]string{"lock: queue", "processes: 2", "script: [start: all]"}, func(line string) bool {
		key, _, _ := strings.Cut(line, ":")
		return strings.Contains("\n"+entry, "\n"+key+":")
	})
	return strings.Join(append(lines, entry), "\n")
}

func errorsOf(src string) mistake.Errors {
	_, err := Parse("t.yaml", []byte(src))
	all, _ := err.(mistake.Errors)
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

// sampleOf returns a hint's example with its own values.
func sampleOf(hint guess.Hint) string {
	return hint.Fill(func(_ guess.Form, sample string) string { return sample })
}

func TestEveryGuessGetsAValidSuggestion(t *testing.T) {
	guess.Each(func(at guess.Place, word string, hint guess.Hint) {
		if hint.Example != "" {
			format := placeFormats[cmp.Or(hint.MovesTo, at)][0]
			if errs := errorsOf(scenarioWith(fmt.Sprintf(format, sampleOf(hint)))); errs != nil {
				t.Errorf("the example for %q is invalid: %v", word, errs)
			}
		}
		isFirstChoice := guess.For(at, word)[0] == hint
		yieldsToWord := hint.Example != "" && guess.Word(at, word) != ""
		if !isFirstChoice || yieldsToWord {
			return
		}
		if !slices.ContainsFunc(placeFormats[at], func(format string) bool { return leadsTo(at, format, word, hint) }) {
			t.Errorf("%q in %q does not lead to %+v", word, placeFormats[at], hint)
		}
	})
}

// A guess may come without a value, or with one of any form.
func TestGuessesTakeAnyValue(t *testing.T) {
	tier.Slow(t)
	guess.Each(func(at guess.Place, word string, _ guess.Hint) {
		if at >= guess.Lock { // not a key
			return
		}
		for _, format := range placeFormats[at] {
			bareItem := strings.Replace(format, "[{%s}]", "[%s]", 1)
			entries := []string{fmt.Sprintf(bareItem, word)}
			for _, value := range []string{"", "[]", "{}"} {
				entries = append(entries, fmt.Sprintf(format, word+": "+value))
			}
			for _, entry := range tier.Sample(t, 1, entries, format+word) {
				if _, err := Parse("t.yaml", []byte(scenarioWith(entry))); err != nil && errorsOf(scenarioWith(entry)) == nil {
					t.Errorf("the error for %q has no position: %v", entry, err)
				}
			}
		}
	})
	if errs := errorsOf(scenarioWith("job: [acquire, crash]")); !strings.Contains(fmt.Sprint(errs), "in the script") {
		t.Errorf("a fault in a job gets the errors %v", errs)
	}
}

// leadsTo reports whether a guess in the given entry gets its hint, and whether the hint's word is valid there.
func leadsTo(at guess.Place, format, word string, hint guess.Hint) bool {
	isKey := at < guess.Lock
	parse := func(word string) mistake.Errors {
		if !isKey {
			return errorsOf(scenarioWith(fmt.Sprintf(format, word)))
		}
		return errorsOf(fmt.Sprintf(format, word+": x")) // alone, so that the right key is not taken
	}
	start, _, _ := strings.Cut(hint.Example, "<") // the value x may fill a slot
	isSuggested := slices.ContainsFunc(parse(word), func(e *mistake.Error) bool { return strings.Contains(e.Suggestion, cmp.Or(hint.Word, start)) })
	switch {
	case !isSuggested || hint.Word == "":
		return isSuggested
	case isKey: // the value x may be invalid
		isUnknown := func(e *mistake.Error) bool {
			return strings.HasPrefix(e.Found, "unknown") && strings.HasSuffix(e.Found, quote(hint.Word))
		}
		return !slices.ContainsFunc(parse(hint.Word), isUnknown)
	}
	return parse(hint.Word) == nil
}

func TestSuggestionsForOtherForms(t *testing.T) {
	for entry, want := range map[string]string{
		"nodes: 3":                            `"world: {servers: 3}"`, // "processes" is taken
		"Session-Timeout: 2s":                 `"world: {timeout: 2s}"`,
		"faults: [crash]":                     `"- crash: c1" in the script`,
		"job: {sessionTimeout: 2s}":           `"world: {timeout: 2s}" at the top level`,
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

func TestSuggestionsKeepTheValueAndItsMeaning(t *testing.T) {
	const onRedis = "lock: redis\n"
	for entry, want := range map[string]string{
		"timeout: 20s":                    `"world: {timeout: 20s}"`,
		"timeout: soon":                   `"world: {timeout: 6s}"`,
		"ttl: 20s":                        `"world: {timeout: 20s}"`,
		onRedis + "timeout: 20s":          `"world: {lease: 20s}"`,
		onRedis + "job: {ttl: 3s}":        `"world: {lease: 3s}" at the top level`,
		onRedis + "world: {ttl: 3s}":      "lease",
		onRedis + "tick: 1s":              "",
		"world: {ttl: 3s}":                "timeout",
		"world: {clients: 4}":             `"processes: 4" at the top level`,
		"world: {clients: [ann, bob]}":    `"processes: [ann, bob]" at the top level`,
		"world: {seed: 42}":               `"seed: 42" at the top level`,
		"znodes: {/a: 'x, y'}":            `"world: {tree: {/a: 'x, y'}}"`,
		"backend: postgres":               `"lock: table"`,
		"kill: c2":                        `"- crash: c2" in the script`,
		"script: [timeout: c2]":           `"- expire: c2" or "- give up: c2"`,
		onRedis + "script: [timeout: c2]": `"- give up: c2"`,
		"script: [timeout: 5s]":           `"- wait: 5s"`,
		"script: [sleep: c2]":             `"- pause: c2"`,
		"script: [sleep: 5s]":             "wait",
		"script: [slow: c2]":              `"- delay: {node: c2, by: 50ms}"`,
		"script: [slow: 1s]":              `"- delay: {node: c1, by: 1s}"`,
		"script: [title: 'Next: c1 too']": `"- say: 'Next: c1 too'"`,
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

func TestMalformedStepsNameTheirCause(t *testing.T) {
	for script, want := range map[string]string{
		"  - start: all\n  until: settled":     "6:3: this line is aligned with the list item on line 5, but has no dash",
		"  start: all\n  - until: settled":     "5:3: this line is aligned with the list item on line 6, but has no dash",
		"  - start: all\n  stop":               "6:3: this line is aligned",
		"- start: all\nuntil: settled\n- stop": "6:1: this line is aligned",
		"- start: all\nuntil: settled":         `6:1: "until" is a step`,
		"  - start: all\n  * until: settled":   `6:3: a list item starts with "- ", not with "*"`,
		"  * start: all":                       `5:3: a list item starts with "- ", not with "*"`,
		"  1. start: all":                      `not with "1."`,
		"  - cut: zk1 from zk2":                `"cut: {node: zk1, from: zk2}"`,
		"  - cut zk1 from zk2":                 `"cut: {node: zk1, from: zk2}"`,
		"  - heal: zk1, zk2":                   `"heal: {node: zk1, from: zk2}"`,
		"  - delay: c1 by 50ms":                `"delay: {node: c1, by: 50ms}"`,
		"  - drop reply: c1 for create":        `"drop reply: {node: c1, operation: create}"`,
		"  - cut: zk1\n    from: zk2":          `6:5: "from" belongs in the mapping of the fault`,
		"  - say: #1 holds the lock":           `put text that starts with "#" in quotes`,
		"  - wait: 2000h":                      "expected a duration from 1ns to 1000h",
	} {
		_, err := Parse("test.yaml", []byte("lock: queue\nprocesses: 2\nworld: {servers: 3}\nscript:\n"+script+"\n"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", script, err, want)
		}
	}
}
