package remote

import (
	"strings"
	"testing"
)

func TestParseServer(t *testing.T) {
	for s, want := range map[string]Server{
		"2": "zk2", "zk2": "zk2", "ZK12": "zk12", "01": "zk1", "leader": Leader, "Follower": Follower,
	} {
		if got, err := ParseServer(s); err != nil || got != want {
			t.Errorf("ParseServer(%q) returned %q and %v, want %q", s, got, err, want)
		}
	}
	for _, s := range []string{"", "zk", "0", "-1", "+1", "zk+1", "100", "2 ", "two", "server2", "99999999999999999999"} {
		if got, err := ParseServer(s); err == nil || !strings.Contains(err.Error(), "expected leader, follower or a server number such as 2 or zk2") {
			t.Errorf("ParseServer(%q) returned %q and %v, want an error that says what was expected", s, got, err)
		}
	}
}

func FuzzParseServer(f *testing.F) {
	for _, s := range []string{"2", "zk2", "leader", "zk-1", ""} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		got, err := ParseServer(s)
		if err != nil {
			return
		}
		if again, err := ParseServer(string(got)); err != nil || again != got {
			t.Errorf("%q is read as %q, and that as %q (%v)", s, got, again, err)
		}
		if n := got.number(); got != Leader && got != Follower && (n < 1 || n > 99) {
			t.Errorf("%q is read as %q, whose number is %d", s, got, n)
		}
	})
}

func TestCheckName(t *testing.T) {
	for _, name := range []string{"1", "mine", "A-b_9", strings.Repeat("x", maxNameLen)} {
		if err := CheckName(name); err != nil {
			t.Errorf("CheckName(%q) returned %v", name, err)
		}
	}
	for _, name := range []string{"", "a b", "a/b", "..", "-x", "é", strings.Repeat("x", maxNameLen+1)} {
		if err := CheckName(name); err == nil {
			t.Errorf("CheckName(%q) returned no error", name)
		}
	}
}
