package main

import (
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// attemptLine matches a command with which an error ends. Its group has the arguments.
var attemptLine = regexp.MustCompile(`(?m)^  \S*lockstep\S*( .*)?$`)

func TestGuessesLeadToValidCommands(t *testing.T) {
	tier.Slow(t)
	data, err := os.ReadFile("testdata/guesses.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		guess, want, ok := strings.Cut(strings.TrimSpace(line), " | ")
		if !ok {
			continue
		}
		t.Run(guess, func(t *testing.T) {
			t.Chdir(t.TempDir())
			text, status := combinedOutput(t, strings.Fields(guess)...)
			if status != exitInvalidInput {
				t.Errorf("exit status %d, want %d", status, exitInvalidInput)
			}
			if want != "miss" && !strings.Contains(text, want) {
				t.Errorf("the error lacks %q:\n%s", want, text)
			}
			printed := attemptLine.FindAllStringSubmatch(text, -1)
			if len(printed) > maxAttempts {
				t.Errorf("the error has more than %d commands:\n%s", maxAttempts, text)
			}
			for _, m := range printed {
				checkPrintedCommand(t, m[1])
			}
		})
	}
}

// checkPrintedCommand checks the syntax of a command, the lessons that it names, and their settings.
func checkPrintedCommand(t *testing.T, args string) {
	t.Helper()
	e, err := parseExample("", args)
	if err != nil {
		t.Errorf("%s: %v", e.line, err)
		return
	}
	if !slices.Contains(lessonCommands, e.cmd.Name()) {
		return
	}
	values := map[string]string{}
	for i, arg := range e.args {
		if name, value, ok := strings.Cut(arg, "="); ok && e.args[i-1] == "--set" {
			values[name] = value
		}
	}
	for _, name := range e.cmd.Flags().Args() {
		s, err := scenarios.Find(name)
		if err == nil {
			_, err = s.Bind(values)
		}
		if err != nil {
			t.Errorf("%s: %v", e.line, err)
		}
	}
}

func TestFirstExamplesAreValidAndShowRealServers(t *testing.T) {
	for _, cmd := range commandTree(newRootCmd(io.Discard)) {
		attempts := withExamples(nil, cmd).(*guessError).attempts
		for _, a := range attempts {
			checkPrintedCommand(t, a.args)
		}
		showsTarget := slices.ContainsFunc(attempts, func(a attempt) bool { return strings.Contains(a.args, "--on ") })
		if cmd.Flags().Lookup("on") != nil && !cmd.Hidden && !showsTarget {
			t.Errorf("the first examples of %s lack --on", cmd.CommandPath())
		}
	}
}

// catalogBuilt is what watchCatalog prints if the command has built the search's catalog.
const catalogBuilt = "the catalog was built"

// watchCatalog runs the command, and then looks in the memory profile for the function that builds the catalog.
func watchCatalog() {
	runtime.MemProfileRate = 16 << 10 // the catalog takes megabytes
	status := Main()
	runtime.GC() // which completes the profile
	n, _ := runtime.MemProfile(nil, true)
	records := make([]runtime.MemProfileRecord, 2*n)
	n, _ = runtime.MemProfile(records, true)
	for _, record := range records[:n] {
		for frames, more := runtime.CallersFrames(record.Stack()), true; more; {
			var frame runtime.Frame
			if frame, more = frames.Next(); frame.Function == "lockstep/internal/i18n/search.New" {
				os.Stderr.WriteString(catalogBuilt + "\n")
				os.Exit(status)
			}
		}
	}
	os.Exit(status)
}

func TestOnlyWrongGuessBuildsCatalog(t *testing.T) {
	tier.Slow(t)
	for line, isValid := range map[string]bool{
		"run queue --quiet":                true,
		"run persistent --quiet":           true,
		"compare herd queue --n 2":         true,
		"compare redis queue --n 2":        true,
		"check redis --clients 1 --runs 1": true,
		"new redis":                        true,
		"page herd -o herd.html":           true,
		"list":                             true,
		"--help":                           true,
		"run ephemeral":                    false,
		"deadlock --clients 2 --now":       false,
	} {
		command := exec.CommandContext(t.Context(), "watch-catalog", strings.Fields(line)...)
		command.Dir = t.TempDir()
		output, err := command.CombinedOutput()
		if isBuilt := strings.Contains(string(output), catalogBuilt); isBuilt == isValid || (err == nil) != isValid {
			t.Errorf("%s: builds the catalog: %v, and ends with %v:\n%s", line, isBuilt, err, output)
		}
	}
}
