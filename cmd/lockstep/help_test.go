package main

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"lockstep/internal/repotest/tier"
)

func helpOf(t *testing.T, command ...string) string {
	t.Helper()
	var help strings.Builder
	root := newRootCmd(&help)
	root.SetArgs(append(command, "--lang", "en", "--help"))
	if err := root.Execute(); err != nil {
		t.Fatal(err)
	}
	return help.String()
}

func TestRootHelpStartsWithTheCourse(t *testing.T) {
	help := helpOf(t)
	if first, _, _ := strings.Cut(help, "\n"); !strings.Contains(first, "course") {
		t.Errorf("the first line does not mention the course: %s", first)
	}
	if !strings.Contains(help, "Examples:\n  lockstep\n  lockstep --chapter ") {
		t.Errorf("the first examples do not open the course:\n%s", help)
	}
}

// The help lists a flag for a mode of check if and only if that mode accepts it.
func TestCheckHelpGroupsFlagsByMode(t *testing.T) {
	tier.Slow(t)
	// The operands do not exist, so an accepted flag leads to another error before anything runs.
	modes := map[string][]string{
		"LOCK":     {"missing.star"},
		"COMMAND":  {"--", "./missing", "argument"},
		"exercise": {"--exercise=missing", "missing.star"},
	}
	rejection := regexp.MustCompile(`applies only to|cannot be used together`)
	sections := strings.Split(helpOf(t, "check"), "\n\n")
	newCheckCmd().Flags().VisitAll(func(f *pflag.Flag) {
		row := regexp.MustCompile(`(?m)^ {6}--` + f.Name + ` `)
		for mode, operands := range modes {
			if f.Name == "exercise" && mode != "exercise" {
				continue // the flag selects its mode
			}
			listed := slices.ContainsFunc(sections, func(section string) bool {
				title, _, _ := strings.Cut(section, "\n")
				return row.MatchString(section) && (strings.Contains(title, mode) || strings.Contains(title, "every mode"))
			})
			root := newRootCmd(io.Discard)
			root.SetErr(io.Discard)
			root.PersistentPreRunE = nil // it would set the language of the process
			root.SetArgs(append([]string{"check", "--" + f.Name + "=" + f.DefValue}, operands...))
			err := root.Execute()
			if err == nil {
				t.Fatalf("check --%s %v succeeded", f.Name, operands)
			}
			if listed == rejection.MatchString(err.Error()) {
				t.Errorf("--%s listed for %s: %t, but the error is: %v", f.Name, mode, listed, err)
			}
		}
	})
}

func TestRootHelpListsTheCommandsFirst(t *testing.T) {
	help := helpOf(t)
	commands := strings.Index(help, "\n  list ")
	for _, later := range []string{"Examples:", "Flags:", "Exit status:"} {
		if at := strings.Index(help, later); commands < 0 || at < commands {
			t.Errorf("%q does not follow the commands:\n%s", later, help)
		}
	}
}

func TestHelpPointsOutAnUnknownTopic(t *testing.T) {
	for topic, want := range map[string]string{
		"scenarios":     `unknown help topic "scenarios"; the help above is that of lockstep` + "\n",
		"chek":          "(did you mean check?)",
		"ensemble strt": `"strt"; the help above is that of lockstep ensemble (did you mean start?)`,
		"run":           "",
	} {
		var out, diagnostics strings.Builder
		root := newRootCmd(&out)
		root.SetErr(&diagnostics)
		root.PersistentPreRunE = nil // it would set the language of the process
		root.SetArgs(append([]string{"help"}, strings.Fields(topic)...))
		if err := root.Execute(); err != nil || out.Len() == 0 {
			t.Errorf("help %s printed %d bytes: %v", topic, out.Len(), err)
		}
		if got := diagnostics.String(); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("help %s: got the diagnostic %q, want %q", topic, got, want)
		}
	}
}
