package page_test

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestLessonShowsLimits(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "herd"))
	b.press("!", 0)
	b.awaitText("#text .limits", "Worst result")
	b.awaitText("#text", "kept short for teaching")
	expect(b, `document.querySelector(".limits").rows[1].cells[1].textContent`, "✓ no violation")
	expect(b, `[...document.querySelectorAll(".limits tr")].find(row => row.cells[0].textContent === "lost request").cells[1].textContent`,
		"✗ a client waits forever")
}

func TestTaskPageHasLimits(t *testing.T) {
	if !page.HasSimulator() {
		tier.Need(t, "A shell page", page.ErrNoSimulator)
	}
	for name, want := range map[string]bool{"lock": true, "tree": false} {
		task, err := scenarios.FindTask(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		var html bytes.Buffer
		if err := page.WriteShell(&html, task, ""); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(html.String(), "<p>This lock is kept short for teaching."); got != want {
			t.Errorf("the page of task %s introduces limits: %v, want %v", name, got, want)
		}
		if got := strings.Contains(html.String(), "<td>lost request<td>✗ a client waits forever"); got != want {
			t.Errorf("the page of task %s has limits: %v, want %v", name, got, want)
		}
	}
}
