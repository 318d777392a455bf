package main

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/repotest/tier"
)

var release = flag.Bool("release", false, "add what is new in this build to testdata/released")

// checkReleased fails the test for each line of the named file in testdata/released that is missing from current. With
// -release, it then rewrites the file from current.
func checkReleased(t *testing.T, name string, current map[string]bool) {
	t.Helper()
	file := "testdata/released/" + name + ".txt"
	text, err := os.ReadFile(file)
	if err != nil && !*release {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); !current[line] {
			t.Errorf("released, but now missing: %s", line)
		}
	}
	if *release && !t.Failed() {
		if err := os.WriteFile(file, []byte(strings.Join(slices.Sorted(maps.Keys(current)), "\n")+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReleasedCommands(t *testing.T) {
	root := newRootCmd(io.Discard)
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.InitDefaultVersionFlag()
	current := map[string]bool{}
	var walk func(path string, cmd *cobra.Command)
	walk = func(path string, cmd *cobra.Command) {
		current[path] = true
		cmd.InitDefaultHelpFlag()
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			current[fmt.Sprintf("%s --%s %s", path, f.Name, f.Value.Type())] = true
			if f.Shorthand != "" {
				current[fmt.Sprintf("%s --%s -%s", path, f.Name, f.Shorthand)] = true
			}
		})
		for _, sub := range cmd.Commands() {
			for _, name := range append([]string{sub.Name()}, sub.Aliases...) {
				walk(path+" "+name, sub)
			}
		}
	}
	walk(root.Name(), root)
	checkReleased(t, "commands", current)
}

// The keys of JSON output keep their path and type, and the commands keep their exit status.
func TestReleasedJSON(t *testing.T) {
	tier.Slow(t)
	for name, lines := range map[string][]string{
		"run": {"run herd", "run gc-pause", "run leader-failover", "run table", "run crash-persistent", "run finale", "run after-expiry",
			"run crash-ephemeral --lock queue", "run gc-pause --lock herd"},
		"events": {"run session-expiry", "run gc-pause", "run leader-failover", "run redis-failover", "run redlock-clock",
			"run watchdog", "run table", "run finale", "run after-expiry"},
		"compare": {"compare herd queue --n 2,3", "compare --matrix queue"},
		"check":   {"check queue --clients 2", "check queue --clients 2 --crash 1", "check crash-persistent --clients 2 --crash 1", "check herd --new-session"},
	} {
		t.Run(name, func(t *testing.T) {
			format, current := "json", map[string]bool{}
			if name == "events" {
				format = name
			}
			for _, line := range lines {
				cmd := exec.Command("lockstep", append(strings.Fields(line), "--format", format)...)
				out, err := cmd.Output()
				if len(out) == 0 {
					t.Fatalf("%s: no output: %v", line, err)
				}
				current[fmt.Sprintf("%s: exit status %d", line, cmd.ProcessState.ExitCode())] = true
				for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
					var v any
					if err := d.Decode(&v); err != nil {
						t.Fatalf("%s: %v", line, err)
					}
					addKeys(current, "", v)
				}
			}
			checkReleased(t, name, current)
		})
	}
}

// addKeys records the path and type of each value in v. Objects of different kinds get different paths.
func addKeys(keys map[string]bool, path string, v any) {
	switch v := v.(type) {
	case map[string]any:
		if register, ok := v["register"]; ok {
			path = fmt.Sprintf("change(%v)", register)
		} else if class, ok := v["class"]; ok {
			path = fmt.Sprintf("message(%v)", class)
		} else if _, ok := v["time_ns"]; ok {
			path = fmt.Sprintf("event(%v)", v["kind"])
		}
		for key, value := range v {
			addKeys(keys, path+"."+key, value)
		}
	case []any:
		for _, item := range v {
			addKeys(keys, path+"[]", item)
		}
	default:
		keys[fmt.Sprintf("%s %T", path, v)] = true
	}
}

// The columns of compare's CSV keep their names and positions, and each run keeps its values.
func TestReleasedCSV(t *testing.T) {
	current := map[string]bool{}
	for _, args := range []string{"herd queue --n 2,3", "session-expiry gc-pause crash-persistent given-up"} {
		records, err := csv.NewReader(bytes.NewReader(compareOutput(t, args+" --format csv"))).ReadAll()
		if err != nil || len(records) < 2 {
			t.Fatalf("compare %s: got the records %q and the error %v", args, records, err)
		}
		for i, column := range records[0] {
			current[fmt.Sprintf("column %d: %s", i+1, column)] = true
			for row, record := range records[1:] {
				for word := range strings.FieldsSeq(record[i]) { // an outcome may gain words
					current[fmt.Sprintf("compare %s: row %d: %s %s", args, row+1, column, word)] = true
				}
			}
		}
	}
	checkReleased(t, "compare-csv", current)
}
