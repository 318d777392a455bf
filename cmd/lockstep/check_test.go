package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
)

// TestCheckCorpusVerdicts runs every row of the tables in internal/check/testdata: arguments, acceptable verdicts and a reason.
// The name of a use stands for a failure in that use, after the main search has found none.
func TestCheckCorpusVerdicts(t *testing.T) {
	tier.Slow(t)
	tables, _ := filepath.Glob("../../internal/check/testdata/*/EXPECTED.tsv")
	rows := 0
	for _, table := range tables {
		text, err := os.ReadFile(table)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if strings.HasPrefix(line, "#") {
				continue
			}
			rows++
			fields := strings.Split(strings.TrimSpace(line), "\t")
			t.Run(fields[0], func(t *testing.T) {
				t.Parallel()
				args := strings.Fields(fields[0] + " --format json")
				args[0] = filepath.Join(filepath.Dir(table), args[0])
				out, failure := executeCheck(t, args...)
				report := check.Report{Verdict: "refused"}
				if err := json.Unmarshal(out, &report); err != nil && failure == nil {
					t.Fatal(err)
				}
				if !slices.Contains(strings.Split(fields[1], "|"), report.Verdict) && report.Use != fields[1] {
					t.Errorf("got %s (%s%v, %v), want %s", report.Verdict, report.Found, report.Reasons, failure, fields[1])
				}
			})
		}
	}
	if rows < 22 {
		t.Errorf("only %d rows were found", rows)
	}
}

func TestAllFaultsObeysExplicitBounds(t *testing.T) {
	const dir = "../../internal/check/testdata/bounds/"
	for _, test := range []struct {
		args, name string
		want       bool
	}{
		{dir + "oneshot.star --clients 1", "second-round", true},
		{dir + "oneshot.star --clients 1 --rounds 1", "second-round", false},
		{dir + "one-round.yaml", "second-round", false},
		{"queue --clients 1 --give-up 2s", "timeout", true},
		{"queue --clients 1 --give-up 100ms", "timeout", true},
		{"redisson --clients 1", "long-hold", true},
		{"redisson --clients 1 --hold 2s", "long-hold", false},
	} {
		out, failure := executeCheck(t, strings.Fields(test.args+" --all-faults --runs 1 --format json")...)
		var table struct{ Cases []surveyRow }
		if err := json.Unmarshal(out, &table); err != nil {
			t.Fatalf("%s: %v, %v", test.args, err, failure)
		}
		if got := slices.ContainsFunc(table.Cases, func(row surveyRow) bool { return row.Case == test.name }); got != test.want {
			t.Errorf("%s: has the case %s = %v, want %v", test.args, test.name, got, test.want)
		}
	}
}
