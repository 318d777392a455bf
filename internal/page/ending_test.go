package page_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// The ending's only command must find all that it needs among the downloads, and so writes no file.
func TestEndingRunsDownloadedLock(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "#end")
	command := run(b, chromedp.Evaluate[string](`document.querySelector("#own > pre").textContent`))
	words := strings.Fields(command)
	if strings.Count(command, "lockstep ") != 1 || words[1] != "run" {
		t.Fatalf("the ending prints %q, want only lockstep run", command)
	}

	files := run(b, chromedp.Evaluate[map[string]string](`Object.fromEntries([...document.querySelectorAll("#own [download][href]")]
		.map(link => [link.download, atob(link.href.split(",")[1])]))`))
	// The lock has no fencing token, which only the finale's own expectations report.
	code := strings.ReplaceAll(solution(t, course.FinaleExercise()), "my.fence =", "my.unused =")
	files[run(b, chromedp.Evaluate[string](`document.getElementById("download").download`))] = code
	dir := t.TempDir()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o666); err != nil {
			t.Fatal(err)
		}
	}

	s, err := scenarios.Find(filepath.Join(dir, words[2]))
	if err != nil {
		t.Fatal(err)
	}
	rec := uitest.RecordScenario(t, s)
	if got := rec.Plan.Recipe.Sources[0].Text; got != code {
		t.Errorf("the command runs this lock:\n%s", got)
	}
	if parts := rec.Result.Parts; len(parts) != 5 || parttable.Summary(parts) != parttable.Broken {
		t.Errorf("got %v, want five faults that break the lock", parts)
	}
}
