package page_test

import (
	"os"
	"os/exec"
	"testing"

	"lockstep/internal/repotest/tier"
)

// TestWorkRules runs js/work.test.js, which needs no browser.
func TestWorkRules(t *testing.T) {
	t.Parallel()
	node, err := exec.LookPath("node")
	tier.Need(t, "Node.js", err)

	// Go reuses a test's result unless a file or a directory that the test has read has changed.
	if _, err := os.ReadDir("js"); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.CommandContext(t.Context(), node, "--test", "js/work.test.js").CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
