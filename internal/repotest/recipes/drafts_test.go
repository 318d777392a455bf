package recipes

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A typical first draft of a recipe either acquires and releases its lock, blocks as it would on a real server, or
// fails with an error that shows the correct spelling.
func TestDraftRecipesRunOrGetDiagnostics(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	want := map[string]string{}
	tables, _ := filepath.Glob("../../recipe/testdata/drafts/*.tsv")
	for _, table := range tables {
		for line := range strings.Lines(read(table)) {
			if file, outcome, _ := strings.Cut(strings.TrimSpace(line), "\t"); strings.HasSuffix(file, ".star") {
				want[file] = outcome
			}
		}
	}
	drafts, _ := filepath.Glob("../../recipe/testdata/drafts/*.star")
	if len(drafts) == 0 || len(drafts) != len(want) {
		t.Fatalf("found %d drafts and %d expectations", len(drafts), len(want))
	}
	for _, draft := range drafts {
		got := runRecipe(t, read(draft), "start: c1, until: c1 holds, release: c1, until: c1 done")
		switch want := want[filepath.Base(draft)]; {
		case want == "runs" && got == "":
		case want == "blocks" && runRecipe(t, read(draft), "start: c1, until: c1 waits") == "":
		case want != "runs" && strings.HasPrefix(got, "stopped: ") && strings.Contains(got, want):
		default:
			t.Errorf("%s: got %q, want %q", draft, got, want)
		}
	}
}
