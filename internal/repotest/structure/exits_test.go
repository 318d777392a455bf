package structure

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// rawOutput matches a use of standard output or standard error that could write to it without escaping.
var rawOutput = regexp.MustCompile(`\bos\.Std(out|err)\b(\.Fd\b)?|\bfmt\.Print|\blog\.(Print|Fatal)`)

// mayWriteRaw lists the only files and packages that may bypass package termtext.
var mayWriteRaw = strings.Join([]string{
	"internal/text/termtext",
	"tui/internal/terminal",                    // draws finished frames
	"cmd/lockstep/console.go",                  // sets the console's mode
	"cmd/lockstep/termprobe.go",                // sends fixed queries
	"cmd/lockstep/internal/capture/command.go", // lends the terminal to the user's command
	"tui/internal/player/edit_external.go",     // lends the terminal to the user's editor
	"internal/i18n/translate",                  // a maintainer's tool
	"internal/repotest/testreport",             // a maintainer's tool
	"internal/page/generate",                   // a maintainer's tool
}, " ")

// rawWrites returns the expressions of a source file that bypass package termtext.
func rawWrites(source string) []string {
	isQuery := func(use string) bool { return strings.HasSuffix(use, ".Fd") }
	return slices.DeleteFunc(rawOutput.FindAllString(source, -1), isQuery)
}

func TestOutputLeavesThroughTermtext(t *testing.T) {
	sample := `fmt.Println(); fmt.Fprint(os.Stderr); term.IsTerminal(os.Stdout.Fd())`
	if got, want := rawWrites(sample), []string{"fmt.Print", "os.Stderr"}; !slices.Equal(got, want) {
		t.Fatalf("found %q in the sample, want %q", got, want)
	}
	root := os.DirFS("../../..")
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata"}, entry.Name()):
			return fs.SkipDir
		case path.Ext(name) != ".go", strings.HasSuffix(name, "_test.go"), longestMatch(mayWriteRaw, name) > 0:
			return nil
		}
		source, err := fs.ReadFile(root, name)
		for _, use := range rawWrites(string(source)) {
			t.Errorf("%s uses %s; write to reflow.Stdout or reflow.Stderr, which escape users' text", name, use)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
