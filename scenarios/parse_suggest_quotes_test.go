package scenarios

import (
	"strings"
	"testing"
)

const stringParam = "params: {kind: {default: fair, oneof: [fair, simple]}}\n"

func TestMissingQuotesAreSuggested(t *testing.T) {
	for _, c := range []struct{ before, text, want string }{
		{"expect:\n  - ", "c1.phase == holding", "c1.phase == 'holding'"},
		{"expect:\n  - ", "c1.phase != not started", "c1.phase != 'not started'"},
		{"expect:\n  - ", "c1.phase == failed", "c1.phase == 'failed'"}, // also the name of a result
		{"expect:\n  - ", "c1.view == none", "c1.view == 'none'"},       // also the name of a function
		{"expect:\n  - ", "c1.phase in [idle, 'done'] and c2.view == expired", "c1.phase in ['idle', 'done'] and c2.view == 'expired'"},
		{"always:\n  - ", "c1.view != expired", "c1.view != 'expired'"},
		{"script:\n  - expect: ", "c1.phase == idle", "c1.phase == 'idle'"},
		{stringParam + "script:\n  - do: [start: all]\n    if: = ", "kind == simple", "kind == 'simple'"},
	} {
		errs := errorsOf(scenarioWith(c.before + c.text))
		if len(errs) != 1 || errs[0].Suggestion != `"`+c.want+`"` {
			t.Errorf("%s: got %v, want the suggestion %s", c.text, errs, c.want)
		}
		if errs := errorsOf(scenarioWith(c.before + c.want)); errs != nil {
			t.Errorf("%s: %v", c.want, errs)
		}
	}
}

func TestQuotesAreSuggestedOnlyForAPossibleValue(t *testing.T) {
	for _, text := range []string{"c1.phase == holdng", "c1.phase == connected", "kind == holding", "max_holders == idle"} {
		errs := errorsOf(scenarioWith(stringParam + "expect:\n  - " + text))
		if len(errs) != 1 || strings.Contains(errs[0].Suggestion, "'") {
			t.Errorf("%s: got %v, want one error that suggests no quotes", text, errs)
		}
	}
}
