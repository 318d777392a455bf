package check

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

const corpusDir = "testdata/laws"

// A corpusCase is a lock of the corpus, possibly broken, with the conditions of a check and the expected verdict.
// CASES.yaml describes the exported fields.
type corpusCase struct {
	Break   string `yaml:"break"`
	Replace string `yaml:"replace"`
	With    string `yaml:"with"`
	Fault   string `yaml:"fault"`
	Clients int    `yaml:"clients"`
	Rounds  int    `yaml:"rounds"`
	Unlucky bool   `yaml:"unlucky"`
	Uses    bool   `yaml:"uses"`
	Want    Status `yaml:"want"`

	lock   string
	text   string // the recipe, with the break applied
	budget Budget
}

func (c *corpusCase) name() string {
	return fmt.Sprintf("%s/%s/%s", c.lock, cmp.Or(c.Break, "intact"), cmp.Or(c.Fault, "no-faults"))
}

// readCorpus returns every case of the corpus, in a fixed order.
func readCorpus(t *testing.T) (all []corpusCase) {
	t.Helper()
	var byLock map[string][]corpusCase
	table := readTestFile(t, filepath.Join(corpusDir, "CASES.yaml"))
	if err := yaml.UnmarshalWithOptions([]byte(table), &byLock, yaml.Strict()); err != nil {
		t.Fatal(err)
	}
	for _, name := range slices.Sorted(maps.Keys(byLock)) {
		intact := readTestFile(t, filepath.Join(corpusDir, name+".star"))
		for _, c := range byLock[name] {
			c.lock = name
			c.Clients = cmp.Or(c.Clients, 2)
			c.budget = budgetOfFlag(t, c.Fault)
			c.text = c.applyBreak(t, intact)
			all = append(all, c)
		}
	}
	return all
}

func (c *corpusCase) applyBreak(t *testing.T, intact string) string {
	t.Helper()
	if c.Break == "" {
		return intact
	}
	if n := strings.Count(intact, c.Replace); n != 1 {
		t.Fatalf("%s: the lock contains %q %d times, want once", c.name(), c.Replace, n)
	}
	return strings.Replace(intact, c.Replace, c.With, 1)
}

// budgetOfFlag returns a budget of one fault of the kind that the flag selects, or of none if the flag is "".
func budgetOfFlag(t *testing.T, flag string) (b Budget) {
	t.Helper()
	if flag == "" {
		return b
	}
	for f := range NumFaults {
		if f.String() == flag {
			b[f] = 1
			return b
		}
	}
	t.Fatalf("no fault has the flag %q", flag)
	return b
}

// commandLine returns the command that repeats a check of a recipe that is saved as mine.star.
func commandLine(clients int, b Budget, w Workload) string {
	line := fmt.Sprintf("lockstep check mine.star --clients %d", clients)
	if b == noFaults {
		line += " --crash 0"
	}
	for f, n := range b {
		if n > 0 {
			line += fmt.Sprintf(" --%v %d", Fault(f), n)
		}
	}
	if w.Rounds > 0 {
		line += fmt.Sprintf(" --rounds %d", w.Rounds)
	}
	if w.Timeout > 0 {
		line += fmt.Sprintf(" --give-up %v", w.Timeout)
	}
	if w.NewSession {
		line += " --new-session"
	}
	return line
}

func readTestFile(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
