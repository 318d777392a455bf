package lock_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/lock"
	"lockstep/mistake"
)

// applyReportedEdits follows the instructions in a recipe's errors and warnings, as its author would.
func applyReportedEdits(t *testing.T, text string) string {
	t.Helper()
	r, err := lock.Parse(lock.Source{File: "draft.star", Text: text}, nil)
	problems, _ := errors.AsType[mistake.Errors](err)
	if err == nil {
		problems = r.Warnings()
	}
	lines := strings.Split(text, "\n")
	indent := func(i int) string { return strings.TrimSuffix(lines[i], strings.TrimLeft(lines[i], " ")) }
	for _, p := range problems {
		i := p.Line - 1
		if _, code, ok := strings.Cut(p.Found, "; change the line to: "); ok {
			lines[i] = indent(i) + code
		} else if _, code, ok := strings.Cut(p.Found, "like the one above, and change it to: "); ok {
			lines[i] = indent(i-1) + code
		} else if strings.HasSuffix(p.Found, "; delete the line") {
			lines[i] = ""
		} else {
			t.Errorf("no replacement: %v", p)
		}
	}
	return strings.Join(lines, "\n")
}

// Each draft acquires and releases its lock after one round of edits.
func TestPythonDraftsRunAfterReportedEdits(t *testing.T) {
	drafts, _ := filepath.Glob("testdata/python/*.star")
	if len(drafts) == 0 {
		t.Fatal("found no drafts")
	}
	for _, draft := range drafts {
		t.Run(filepath.Base(draft), func(t *testing.T) {
			text, err := os.ReadFile(draft)
			if err != nil {
				t.Fatal(err)
			}
			edited := applyReportedEdits(t, string(text))
			if got := runRecipe(t, edited, "start: c1, until: c1 holds, release: c1, until: c1 done"); got != "" {
				t.Errorf("%s\n%s", got, edited)
			}
		})
	}
}

func TestManualEditsHideNoErrors(t *testing.T) {
	const text = "def acquire(my):\n    global n\n    with pipeline() as p:\n        creat(p)\n    pause()\n    x = 2 ** 3\n"
	_, err := lock.Parse(lock.Source{File: "a", Text: text}, nil)
	for _, want := range []string{"a:2:5: Starlark has no global", "a:3:5: Starlark has no with", "a:4:9: undefined: creat", "a:5:10: missing", "x = pow(2, 3)"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
