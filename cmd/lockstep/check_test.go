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

// A corpusRow is a row of a table in internal/check/testdata.
type corpusRow struct {
	dir      string
	args     string
	verdicts string // those that are acceptable, separated by "|"
}

func readCorpus(t *testing.T) (rows []corpusRow) {
	tables, _ := filepath.Glob("../../internal/check/testdata/*/EXPECTED.tsv")
	for _, table := range tables {
		text, err := os.ReadFile(table)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if !strings.HasPrefix(line, "#") {
				fields := strings.Split(strings.TrimSpace(line), "\t")
				rows = append(rows, corpusRow{filepath.Dir(table), fields[0], fields[1]})
			}
		}
	}
	if len(rows) < 22 {
		t.Fatalf("only %d rows were found", len(rows))
	}
	return rows
}

// isProof reports whether the row's verdict must come from a complete search. Its random runs only confirm it.
func (r corpusRow) isProof() bool {
	return r.verdicts == "holds" && !strings.Contains(r.args, "--runs")
}

// TestCheckCorpusVerdicts runs every row of the tables in internal/check/testdata: arguments, acceptable verdicts and a reason.
// The name of a use stands for a failure in that use, after the main search has found none. Only a sample of the proofs get the
// default number of random runs.
func TestCheckCorpusVerdicts(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	rows := readCorpus(t)
	withAllRuns := tier.Sample(t, 10, rows, "corpus")
	for _, row := range rows {
		t.Run(row.args, func(t *testing.T) {
			t.Parallel()
			args := strings.Fields(row.args + " --format json")
			args[0] = filepath.Join(row.dir, args[0])
			if row.isProof() && !slices.Contains(withAllRuns, row) {
				args = append(args, "--runs", "5")
			}
			out, failure := executeCheck(t, args...)
			report := check.Report{Verdict: "refused"}
			if err := json.Unmarshal(out, &report); err != nil && failure == nil {
				t.Fatal(err)
			}
			if !slices.Contains(strings.Split(row.verdicts, "|"), report.Verdict) && report.Use != row.verdicts {
				t.Errorf("got %s (%s%v, %v), want %s", report.Verdict, report.Found, report.Reasons, failure, row.verdicts)
			}
		})
	}
}

func TestAllFaultsObeysExplicitBounds(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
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
