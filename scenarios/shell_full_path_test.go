package scenarios_test

import (
	"strings"
	"testing"
)

func TestShellGivesTheFullPathOfAnAbbreviatedZnode(t *testing.T) {
	const first, second = "/queue/n-0000000000", "/queue/n-0000000001"
	for _, c := range []struct{ line, want string }{
		{"c2: stat -w /queue/n-0", first},
		{"get /queue/n-1", second},
		{"delete -v 0 /queue/n-000000001", second},
		{"set /queue/n-00000000001 x", second},
		{"ls /queue/n-0", first},
		{"deleteall /queue/n-0", first},
		{"stat -w n-1", second},
		{"stat /n-1", second},
		{"get /other/n-0", "/other/n-0000000000"},
		{"get /other/n-", "/other/n-0000000000"},
		{"get /host", "/other/host"},
		{"get /queue/n-", ""}, // either of two
		{"get n-0", ""},       // under either parent
		{"get /queue/n-2", ""},
		{"get /queue/n-10", ""},
		{"set /missing n-1", ""},
		{"create /missing/n-1", ""},
		{"get " + first, ""},
	} {
		s := newTestShell(t)
		typeLines(t, s, "create /queue", "create -s /queue/n-", "create -s /queue/n-", "create /other", "create -s /other/n-", "create /other/host")
		output := typeLines(t, s, c.line)
		_, rest, _ := strings.Cut(output, "does not exist, but ")
		if got, _, _ := strings.Cut(rest, " does."); got != c.want {
			t.Errorf("%s: the hint names %q, want %q:\n%s", c.line, got, c.want, output)
		}
	}
}
