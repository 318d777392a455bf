package tui

import (
	"path/filepath"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/uitest"
)

func TestFirstLaunchDefinesTerms(t *testing.T) {
	opts := Options{Progress: filepath.Join(t.TempDir(), "progress.json")}
	d := startBrowser(t, opts)
	d.press("enter", "5 clients need the same lock")
	if strings.Contains(d.text(), "znode:") {
		t.Error("a term is defined before it is needed")
	}
	d.press("right", "step 2/", "znode: A node")
	d = startBrowser(t, opts)
	d.press("enter", "step 1/")
	d.press("right", "i explains “znode”")
	if strings.Contains(d.text(), "znode: A node") {
		t.Error("the second launch repeats the definitions")
	}
}

func TestOpenOneRunOfComparison(t *testing.T) {
	d := startPlayer(t, "failover")
	d.press("right", "1-3 open")
	d.press("f", "Press 1-3 to open it")
	for range 3 {
		d.press("right")
	}
	d.press("1", "sentinel", "f what if")
	if strings.Contains(uitest.Plain(d.View()), "step 1/") {
		t.Error("the run did not open at the comparison's step")
	}
	d.press("f", "what if …")
	d.press("esc")
	d.press("q", "1-3 open")
	d.expectAfter("what if …", "f", "2")
	d.expectAfter("def ", "esc", "q", "s", "3")
}

func TestComparisonNarratesSteps(t *testing.T) {
	d := startPlayer(t, "herd")
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.press("c", "5 clients")
	d.press("right", "releases the lock")
	d.press("w", "requests for n clients")
}
