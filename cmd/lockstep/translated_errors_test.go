package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/internal/repotest/untranslated"
)

// invalidFiles matches the files that hold the expected error of an invalid scenario or recipe.
var invalidFiles = []string{"../../scenarios/testdata/broken/*.err", "../../scenarios/testdata/recipes/*.err"}

func TestInvalidFilesAreExplainedInChinese(t *testing.T) {
	t.Parallel()
	for _, pattern := range invalidFiles {
		expectations, _ := filepath.Glob(pattern)
		if len(expectations) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		for _, expectation := range expectations {
			inputs, _ := filepath.Glob(strings.TrimSuffix(expectation, "err") + "[sy]*") // .star or .yaml
			if len(inputs) != 1 {
				t.Fatalf("%s belongs to the files %q, want one", expectation, inputs)
			}
			run := exec.Command("lockstep", "run", "--quiet", filepath.Base(inputs[0]), "--lang", "zh")
			var stderr strings.Builder
			run.Dir, run.Stderr = filepath.Dir(inputs[0]), &stderr
			if err := run.Run(); err == nil && stderr.Len() == 0 {
				t.Errorf("%s has no error", inputs[0])
			}
			if english := untranslated.Find(stderr.String(), ""); len(english) > 0 {
				t.Errorf("%s: %q is English in:\n%s", inputs[0], english, &stderr)
			}
		}
	}
}

// TestInvalidCommandsAreExplainedInChinese repeats each command of the scripts that is expected to print an error.
func TestInvalidCommandsAreExplainedInChinese(t *testing.T) {
	paths, _ := filepath.Glob("testdata/script/*.txtar")
	dir := t.TempDir()
	for _, path := range paths {
		archive, err := txtar.ParseFile(path)
		if err != nil {
			t.Fatal(err)
		}
		script := invalidCommands(string(archive.Comment))
		if !strings.Contains(script, "explain ") {
			continue
		}
		archive.Comment = []byte(script)
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(path)), txtar.Format(archive), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	testscript.Run(t, testscript.Params{
		Dir:             dir,
		ContinueOnError: true,
		Cmds:            map[string]func(*testscript.TestScript, bool, []string){"explain": explainInChinese},
	})
}

var (
	// failingCommand matches a command that fails with a message on standard error. One that runs in the background, or whose
	// arguments depend on earlier commands, cannot be repeated by itself.
	failingCommand = regexp.MustCompile(`^! exec lockstep ([^$&\n]*)\n(?:(?:! )?(?:stdout|cmp stdout).*\n)*(?:stderr|cmp stderr) `)
	// setUpCommand matches a command that prepares the environment of later ones.
	setUpCommand = regexp.MustCompile(`^(env|mkdir|cd) `)
)

// invalidCommands reduces a script to its failing commands, which it passes to [explainInChinese].
func invalidCommands(script string) string {
	var b strings.Builder
	for line := range strings.Lines(script) {
		if m := failingCommand.FindStringSubmatch(script); m != nil && !strings.Contains(line, "--lang") {
			b.WriteString("explain " + m[1] + "\n")
		} else if setUpCommand.MatchString(line) {
			b.WriteString(line)
		}
		script = script[len(line):]
	}
	return b.String()
}

func explainInChinese(ts *testscript.TestScript, _ bool, args []string) {
	ts.Exec("lockstep", append([]string{"--lang", "zh"}, args...)...) // the script itself checks the exit status
	if english := untranslated.Find(ts.ReadFile("stderr"), strings.Join(args, " ")); len(english) > 0 {
		ts.Fatalf("%q is English", english)
	}
}
