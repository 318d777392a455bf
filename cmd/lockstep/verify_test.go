package main

import (
	"errors"
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend/agreement"
)

func TestInconclusiveComparisonIsNeitherMatchNorDifference(t *testing.T) {
	stalls := &agreement.InconclusiveError{Attempts: 3, Stalled: 2 * time.Second, Last: errors.New("c2 was late.")}
	inconclusive := &agreement.CaseResult{Scenario: "queue", Inconclusive: stalls.Error(), Stalls: stalls}
	var out strings.Builder
	printVerified(&out, []*agreement.CaseResult{inconclusive}, 1, "real")
	for _, want := range []string{"? queue: inconclusive", "2.00 s", "c2 was late.", ": 0 scenarios matched, 1 inconclusive."} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("missing %q in\n%s", want, &out)
		}
	}
	for status, results := range map[int][]*agreement.CaseResult{
		exitServerUnavailable: {inconclusive, {Agrees: true}},
		exitCheckFailed:       {inconclusive, {Agrees: false}, inconclusive},
	} {
		if got, ok := verifyStatus(results).(*exitError); !ok || *got != (exitError{status, nil}) {
			t.Errorf("got %#v, want exit status %d", got, status)
		}
	}
}

func TestVerifyFailsIfNothingWasCompared(t *testing.T) {
	runWithStdin(t, "verify table", "", exitInvalidInput, "0 scenarios matched, 1 skipped", "cannot verify table: ")

	skipped := &agreement.CaseResult{Scenario: "table", Skipped: "it needs a database"}
	if got, ok := skipStatus([]*agreement.CaseResult{skipped}, false).(*exitError); !ok || got.code != exitServerUnavailable {
		t.Errorf("every lesson skipped: got %#v, want exit status %d", got, exitServerUnavailable)
	}
	if err := skipStatus([]*agreement.CaseResult{skipped, {Agrees: true}}, false); err != nil {
		t.Errorf("one lesson skipped: %v", err)
	}
}
