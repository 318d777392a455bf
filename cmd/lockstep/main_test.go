package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
)

// runMain runs a command line in this process, which has parsed the lessons and messages only once. The test must not be parallel.
func runMain(t *testing.T, input string, args ...string) (stdout, stderr string, status int) {
	t.Helper()
	in, err := os.Open(writeTemp(t, "input", input))
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	var out, errOut strings.Builder
	defer replace(&os.Args, append([]string{"lockstep"}, args...))()
	defer replace(&os.Stdin, in)()
	defer replace(&termtext.Stdout, termtext.NewWriter(&out))()
	defer replace(&termtext.Stderr, termtext.NewWriter(&errOut))()
	pipeWidth := func() int { return 0 }
	defer replace(&reflow.Stdout, reflow.NewWriter(termtext.Stdout, pipeWidth))()
	defer replace(&reflow.Stderr, reflow.NewWriter(termtext.Stderr, pipeWidth))()
	defer replace(&warnings.printed, map[string]bool{})()
	defer i18n.Use(i18n.Language())()

	status = Main()
	return out.String(), errOut.String(), status
}

// combinedOutput is like [runMain] without input. It returns all output as an installed program would print it.
func combinedOutput(t *testing.T, args ...string) (output string, status int) {
	t.Helper()
	stdout, stderr, status := runMain(t, "", args...)
	return strings.ReplaceAll(stdout+stderr, invocation(), "lockstep"), status
}

// replace sets a variable, and returns a function that restores it.
func replace[T any](variable *T, value T) (restore func()) {
	old := *variable
	*variable = value
	return func() { *variable = old }
}

func writeTemp(t *testing.T, name, text string) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}
