package tier

import (
	"cmp"
	"flag"
	"fmt"
	"strings"
	"testing"
)

// A probe records the first reason for which a test would have ended.
type probe struct {
	testing.TB
	reason string
}

func (p *probe) Skipf(format string, args ...any) {
	p.reason = cmp.Or(p.reason, fmt.Sprintf(format, args...))
}

func (p *probe) Fatalf(format string, args ...any) { p.Skipf(format, args...) }

func setFlag(t *testing.T, name, value string) {
	set := func(value string) {
		if err := flag.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	old := flag.Lookup(name).Value.String()
	t.Cleanup(func() { set(old) })
	set(value)
}

func TestSelection(t *testing.T) {
	const advice = "make test, or with go test -run '^TestSelection$'"
	t.Setenv("LOCKSTEP_REAL", "")
	for _, c := range []struct{ tier, run, short, slow, need string }{
		{"", "", "false", advice, advice},
		{"quick", "", "false", advice, advice},
		{"", "Selection", "false", "", ""},
		{"full", "", "false", "", ""},
		{"full", "", "true", advice, ""}, // as in make race
		{"all", "", "false", `want "quick" or "full"`, `want "quick" or "full"`},
	} {
		t.Setenv("LOCKSTEP_TIER", c.tier)
		setFlag(t, "test.run", c.run)
		setFlag(t, "test.short", c.short)
		check := func(name, want string, call func(testing.TB)) {
			p := &probe{TB: t}
			call(p)
			if !strings.Contains(p.reason, want) || (p.reason == "") != (want == "") {
				t.Errorf("%+v: %s ends the test with %q, want %q", c, name, p.reason, want)
			}
		}
		check("Slow", c.slow, Slow)
		check("Need", c.need, func(t testing.TB) { Need(t, "a server", nil) })
		check("the released helper", "", func(t testing.TB) { NeedInstalled(t, "a server", nil) })
	}
}
