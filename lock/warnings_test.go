package lock_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/lock"
)

func TestWarnings(t *testing.T) {
	for code, want := range map[string]string{
		`set("k", 1, nx = True) == None`:       "3:28: warning: set returns True or False",
		`0 == setnx("k", 1)`:                   "setnx returns True or False",
		`n = retry(delete, "k"); n != 1`:       "delete returns True or False",
		`exists("k") == False`:                 "the result of exists never equals False",
		`zrange("k", 0, 1) == True`:            "the result of zrange never equals True",
		`get("k") == b"held"`:                  "b prefix",
		`set("k", 1, get = True) == None`:      "",
		`delete("k", "l") == 2`:                "",
		`attempt(delete, "k") == LOST`:         "",
		`n = delete("k"); n = int(n); n == 1`:  "",
		`setnx = lambda: 0; setnx() == 0`:      "",
		`catch("ERR", setnx, "k", 1) == "ERR"`: "",
	} {
		r, err := lock.Parse(lock.Source{File: "mine.star", Text: "service = 'redis'\ndef f(my):\n    " + code}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Warnings(); (len(got) == 0) != (want == "") || !strings.Contains(fmt.Sprint(got), want) {
			t.Errorf("%s: got %v, want %q", code, got, want)
		}
	}
}

func TestDriverStyleParameters(t *testing.T) {
	const separately = "pass each SQL parameter as its own positional argument"
	for _, c := range []struct{ code, want string }{
		{`sql("SELECT %s, %s", (1, 2))`, separately},
		{`sql("SELECT %s", [1])`, separately},
		{`sql("SELECT %(a)s", {"a": 1})`, separately},
		{`sql("SELECT :a", a = 1)`, separately},
		{`sql("SELECT ?", (1), wait = False)`, "= [(1,)]"},
	} {
		if got := evaluate(t, "database", c.code); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.code, got, c.want)
		}
	}
}
