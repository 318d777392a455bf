package recipes

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
)

// linkedEdit matches one of several edits: its line, the line whose indentation it takes, and the new code.
var linkedEdit = regexp.MustCompile(`^- \w+ line (\d+)(?: like line (\d+), and change it)?(?: to: (.*))?$`)

// applyReportedEdits follows the instructions in a recipe's errors and warnings, as its author would.
func applyReportedEdits(t *testing.T, text string) string {
	t.Helper()
	r, err := recipe.Parse(recipe.Source{File: "draft.star", Text: text}, nil)
	problems, _ := errors.AsType[mistake.Errors](err)
	if err == nil {
		problems = r.Warnings()
	}
	lines := strings.Split(text, "\n")
	indent := func(i int) string { return strings.TrimSuffix(lines[i], strings.TrimLeft(lines[i], " ")) }
	for _, p := range problems {
		i := p.Line - 1
		if _, list, ok := strings.Cut(p.Found, "together:\n"); ok {
			for edit := range strings.SplitSeq(list, "\n") {
				parts := linkedEdit.FindStringSubmatch(edit)
				n, _ := strconv.Atoi(parts[1])
				model, _ := strconv.Atoi(cmp.Or(parts[2], parts[1]))
				lines[n-1] = indent(model-1) + parts[3]
			}
		} else if _, code, ok := strings.Cut(p.Found, "; change the line to: "); ok {
			lines[i] = indent(i) + code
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
	_, err := recipe.Parse(recipe.Source{File: "a", Text: text}, nil)
	for _, want := range []string{"a:2:5: Starlark has no global", "a:3:5: Starlark has no with", "a:4:9: undefined: creat", "a:5:10: missing", "x = pow(2, 3)"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestTextAroundCode(t *testing.T) {
	const fenced = "```python\n" + emptyLock + "```\n"
	for text, want := range map[string]string{
		fenced + "That's all!":                       "a:1:1: this is a Markdown code fence; keep only the code between the fences, lines 2 to 5",
		"Here's one:\n" + fenced + "```\nls -l\n```": "lines 3 to 6",
		"好的：\n~~~\n" + emptyLock + "~~~":             "lines 3 to 6",
		"```\nx = 1\n```\nThen:\n" + fenced:          "keep only the code between the fences",
		emptyLock + "```":                            "delete every fence, and any text that is not code",
		"x = 1\n" + fenced:                           "delete every fence, and any text that is not code",
		"Sure! This is it:\n" + emptyLock:            "a:1:1: this line is not code; delete it, or make it a comment by starting it with #",
		"下面是代码：\n" + emptyLock:                       "by starting it with #",
		"'''\n```\n'''\ncreat()\n":                   "undefined: creat (did you mean create?)",
		"public void acquire(my) {\n}\n":             "expected end of line",
	} {
		_, err := recipe.Parse(recipe.Source{File: "a", Text: text}, nil)
		if got, _, _ := strings.Cut(fmt.Sprint(err), "\n"); !strings.HasSuffix(got, want) {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}
