package scenarios

import (
	"strings"
	"testing"
)

func TestErrorNamesEveryFormOfAValue(t *testing.T) {
	const (
		start    = "script: [start: all]\n"
		exercise = start + "mend: {ask: a, hints: [a], properties: [reuse], "
	)
	for text, want := range map[string]string{
		exercise + "combined: [drop reply]}":                   "or a mapping such as {also: [drop reply]}",
		exercise + "combined: drop reply}":                     "or a mapping such as {also: [drop reply]}",
		start + "params: {n: [1, 2]}":                          "a default value, or a mapping such as {default: a",
		start + "job: 3":                                       "a list of tasks, or a job (a mapping with the keys",
		start + "job: [acquire: [read]]":                       "a lock or a mode, or a mapping such as",
		start + "card: {term: a, means: b, next: [queue]}":     "a lesson's name, or a mapping of parameter values",
		"script: [cut: [c1, zk]]":                              `"{node: c1, from: zk}" for the link between the two, or "{node: [c1, zk]}"`,
		"script: [predict: {ask: a, answer: = 1, choices: 3}]": "a list of choices, or a mapping from answers to labels",
	} {
		_, err := Parse("t.yaml", []byte("title: t\nchapter: c\ngoal: g\nlock: queue\nprocesses: 2\n"+text))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
}
