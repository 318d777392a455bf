//go:build platforms

package structure

import (
	"os"
	"os/exec"
	"testing"

	"lockstep/internal/repotest/tier"
)

// Each system needs the standard library and every dependency compiled again. Optimization is off to save time.
func TestLinks(t *testing.T) {
	for _, s := range tier.Sample(t, 1, systems, "systems") {
		t.Run(s.os, func(t *testing.T) {
			build := exec.CommandContext(t.Context(), "go", "build",
				"-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w", "-o", os.DevNull, program)
			build.Env = s.environment()
			if out, err := build.CombinedOutput(); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}
