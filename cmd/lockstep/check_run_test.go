package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/pflag"

	"lockstep/internal/repotest/tier"
)

// This file runs checks in the test's own process.

// cached returns the result for a key, which only its first caller computes.
func cached[T any](results *sync.Map, key any, compute func() T) T {
	type entry struct {
		sync.Mutex
		result *T // stays nil if compute ends its test, so that the next caller fails by itself
	}
	stored, _ := results.LoadOrStore(key, new(entry))
	e := stored.(*entry)
	e.Lock()
	defer e.Unlock()
	if e.result == nil {
		e.result = new(compute())
	}
	return *e.result
}

// checkSettings returns the operands and the flags of a check, so that two spellings of one command are equal.
func checkSettings(args []string) (string, error) {
	cmd := newCheckCmd()
	if err := errors.Join(cmd.ParseFlags(args), cmd.ValidateFlagGroups()); err != nil {
		return "", err
	}
	all := cmd.Flags().Args()
	cmd.Flags().Visit(func(flag *pflag.Flag) { all = append(all, flag.Name+"="+flag.Value.String()) })
	return strings.Join(all, " "), nil
}

// sharedChecks holds a [printedCheck] for the settings of each check that has run.
var sharedChecks sync.Map

// executeAnew runs a check, even if another test has run it.
func executeAnew(t *testing.T, args []string) printedCheck {
	var out bytes.Buffer
	cmd := newCheckCmd()
	cmd.SetArgs(args)
	cmd.SetOut(&out)
	cmd.SetErr(io.Discard)
	cmd.SilenceUsage = true
	err := cmd.ExecuteContext(t.Context())
	return printedCheck{args, out.String(), err}
}

// executeCheck returns the standard output and the error of "lockstep check". A check is deterministic, so tests that use the
// same settings share one run. A check that reads or writes a temporary file always runs.
func executeCheck(t *testing.T, args ...string) ([]byte, error) {
	execute := func() printedCheck { return executeAnew(t, args) }
	var c printedCheck
	if settings, err := checkSettings(args); err != nil || slices.ContainsFunc(args, filepath.IsAbs) {
		c = execute()
	} else {
		c = cached(&sharedChecks, settings, execute)
	}
	return []byte(c.text), c.err
}

// runCheck returns the standard output of "lockstep check". A failed check is no error.
func runCheck(t *testing.T, args ...string) []byte {
	t.Helper()
	out, err := executeCheck(t, args...)
	if err != nil && len(out) == 0 {
		t.Fatalf("check %s: %v", strings.Join(args, " "), err)
	}
	return out
}

// smallAndDefault returns the flags for a test that does not depend on the size of its check: the small bounds, and with
// LOCKSTEP_SAMPLE=all also "", for the default ones.
func smallAndDefault(t *testing.T, small string) []string {
	return tier.FirstAndSample(t, 0, []string{small, ""}, "bounds")
}

// faultFlagPattern matches a flag that selects the faults of a check.
var faultFlagPattern = regexp.MustCompile(`^--(crash|lost-\w+|expiry|restart|delete|takeover|partition|clock-jump|new-session|all-faults)\b`)

// orOneCrash adds "--crash 1" to the arguments of a check, unless they select its faults.
func orOneCrash(args ...string) []string {
	if slices.ContainsFunc(args, faultFlagPattern.MatchString) {
		return args
	}
	return append(slices.Clip(args), "--crash", "1")
}

func checkJSON[T any](t *testing.T, args ...string) (result T) {
	t.Helper()
	if err := json.Unmarshal(runCheck(t, append(args, "--format", "json")...), &result); err != nil {
		t.Fatal(err)
	}
	return result
}
