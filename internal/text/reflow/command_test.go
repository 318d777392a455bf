package reflow

import (
	"slices"
	"testing"

	"lockstep/internal/text/cmdline"
)

func TestBreakCommand(t *testing.T) {
	for _, c := range []struct {
		shell   cmdline.Shell
		command string
		want    []string
	}{
		{cmdline.POSIX, `run abcdef\ g`, []string{`run abcdef\`, `\ g`}},
		{cmdline.Cmd, `run a.star`, []string{`run a.star`}},
		{cmdline.Cmd, `run "a b c" x`, []string{`run        ^`, ` "a b c" x`}},
		{cmdline.PowerShell, `run 'a b 锁' x`, []string{"run        `", `'a b 锁' x`}},
		{cmdline.PowerShell, `run C:\far\too\long`, []string{"run        `", `C:\far\too\`, `long`}},
	} {
		if got := BreakCommand(c.shell, c.command, 12); !slices.Equal(got, c.want) {
			t.Errorf("%v wraps %s as %q, want %q", c.shell, c.command, got, c.want)
		}
	}
}
