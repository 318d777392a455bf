package zkclient

import (
	"strings"
	"testing"

	"lockstep/zk"
)

var validInputs = map[string]string{
	"a":                     "a:2181/",
	" zk://a:1 , b:2/app/ ": "a:1,b:2/app",
	"a/x@y":                 "a:2181/x@y",
	"a:1,":                  "a:1/",
	"a, a:2181/":            "a:2181/",
	"::1,[::1],[::2]:7/x/y": "[::1]:2181,[::2]:7/x/y",
}

func TestParse(t *testing.T) {
	for in, want := range validInputs {
		if got, err := ParseTarget(in); err != nil || strings.Join(got.Servers, ",")+got.Resolve("/") != want {
			t.Errorf("Parse(%q) = %v, %v, want %s", in, got, err, want)
		}
	}
	for in, want := range map[string]string{
		"": "missing server", ",/app": "missing server", "a:x": "invalid server", "a:0": "invalid server",
		"a:1 b:2": "invalid server", "a:1;b:2": "invalid server", "a：1": "invalid server",
		"a//": "invalid chroot", "a/x/../y": "invalid chroot", "a:1/x,b:2/x": "last server", "http://a": "scheme",
		"zk://u:pw@a:1": "cannot contain credentials", "u:p/w@a": "cannot contain credentials",
	} {
		if _, err := ParseTarget(in); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q): error %v, want %q", in, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for in := range validInputs {
		f.Add(in)
	}
	f.Fuzz(func(t *testing.T, in string) {
		if got, err := ParseTarget(in); err == nil && (len(got.Servers) == 0 || !zk.ValidPath(got.Resolve("/x"))) {
			t.Errorf("Parse(%q) = %v", in, got)
		}
	})
}
