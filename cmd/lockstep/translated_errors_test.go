package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/untranslated"
	"lockstep/scenarios"
)

// TestInvalidFilesAreExplainedInChinese runs each scenario and recipe in the repository's testdata that has an error or a warning.
func TestInvalidFilesAreExplainedInChinese(t *testing.T) {
	tier.Slow(t)
	var invalid []string
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{"node_modules", ".git"}, d.Name()) {
			return fs.SkipDir
		}
		if err == nil && isInvalidTestFile(path) {
			invalid = append(invalid, path)
		}
		return err
	})
	if err != nil || len(invalid) == 0 {
		t.Fatalf("found %d invalid files: %v", len(invalid), err)
	}
	for _, path := range invalid {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Chdir(filepath.Dir(path))
			_, stderr, status := runMain(t, "", "run", "--quiet", filepath.Base(path), "--lang", "zh")
			if stderr == "" {
				t.Errorf("%s prints no error, and its exit status is %d", path, status)
			}
			if english := untranslated.Find(strings.ReplaceAll(stderr, invocation(), "lockstep"), ""); len(english) > 0 {
				t.Errorf("%s: %q is English in:\n%s", path, english, stderr)
			}
		})
	}
}

func isInvalidTestFile(path string) bool {
	extension := filepath.Ext(path)
	if !strings.Contains(path, "testdata") || extension != ".star" && extension != ".yaml" {
		return false
	}
	if _, err := os.Stat(strings.TrimSuffix(path, extension) + ".err"); err == nil { // the error may occur only at run time
		return true
	}
	s, err := scenarios.Find(path)
	if err != nil {
		return true
	}
	plan, err := s.Bind(nil)
	return err != nil || len(plan.Warnings()) > 0
}

// TestInvalidCommandsAreExplainedInChinese repeats each command that is expected to print an error, in a sample of the scripts.
func TestInvalidCommandsAreExplainedInChinese(t *testing.T) {
	tier.Slow(t)
	const hardest = "testdata/script/mistakes.txtar" // it has the most errors
	paths, _ := filepath.Glob("testdata/script/*.txtar")
	dir := t.TempDir()
	for _, path := range append(tier.Sample(t, 12, paths, "invalid commands"), hardest) {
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
	ts.Setenv("LC_ALL", "zh_CN.UTF-8")                                // for a lockstep that the command starts
	ts.Exec("lockstep", append([]string{"--lang", "zh"}, args...)...) // the script itself checks the exit status

	// An error may repeat the command line, or suggest comparing its operands.
	commands := strings.Join(args, " ") + "\ncompare " + strings.Join(args[1:], " ")
	if english := untranslated.Find(ts.ReadFile("stderr"), commands); len(english) > 0 {
		ts.Fatalf("%q is English", english)
	}
}
