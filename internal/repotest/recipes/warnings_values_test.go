package recipes

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// bindOneClient returns the plan for one client of a recipe with the given top-level lines and body of acquire.
func bindOneClient(t *testing.T, top, body string) *scenarios.Plan {
	t.Helper()
	text := top + "\ndef acquire(my):\n    " + body + "\ndef release(my):\n    pass\n"
	source := fmt.Sprintf("scripts: {mine.star: %q}\nlock: mine.star\nprocesses: 1\njob: {hold: 1s, writes: true}\nscript: [start: all, until: ended]", text)
	s, err := scenarios.Parse("test.yaml", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// recordOneClient runs the plan of [bindOneClient].
func recordOneClient(t *testing.T, top, body string) *scenarios.Recording {
	t.Helper()
	rec, err := scenarios.Record(t.Context(), bindOneClient(t, top, body), 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func TestWarningsForUnusableValues(t *testing.T) {
	const redis, share = `service = "redis"`, "def share(my): return 2"
	for _, c := range []struct{ top, body, want string }{
		{"", "my.fence = 1 << 63", "3:5: warning: my.fence gets an integer that is out of range"},
		{"", "my.fence = 0; my.fence = 9223372036854775808", "3:19: warning: my.fence gets an integer that is out of range"},
		{"", "my.fence = 3 - 4", "3:5: warning: my.fence gets a negative token"},
		{"", "my.fence = 4 / 2", "type float"},
		{"", "my.fence = True", "type bool"},
		{"", "my.fence = len([]); my.fence = str(1)", "2:1: warning: my.fence gets a value of type string"},
		{"", `my.fence = "7"; my.fence = int(my.fence)`, ""},
		{"", "my.fence = (1 << 63) - 1", ""},
		{"", "my.fence = 0", ""},
		{"", "my.fence = None", ""},
		{"", `create("a", PERSISTENT, value = 3 / 2)`, "3:11: warning: the znode stores this number without its fraction"},
		{"", `set("", 0.5)`, "without its fraction"},
		{"", `transaction().set_data("a", 0.5)`, "without its fraction"},
		{"", `create("a", PERSISTENT, value = 4 / 2)`, ""},
		{redis, `eval("return 1", ["k"], [None])`, "type NoneType to Redis"},
		{redis, `mset({"k": [1]})`, "type list to Redis"},
		{redis, `eval("return 1", ["k"], [1.5, "a", 2])`, ""},
		{share, "pass", "1:1: warning: share asks for a part of the lock, but places is 1"},
		{"places = 1\n" + share, "pass", "2:1: warning: share returns more permits than the lock has"},
		{"places = 2\n" + share, "pass", ""},
		{"def share(my): return 0", "pass", ""},
		{`modes = "read"`, "pass", "1:9: warning: Lockstep ignores this value of modes"},
		{`modes = ["read", None]`, "pass", "ignores this value of modes"},
		{`modes = ["read"]`, "pass", ""},
		{`load("semaphore.star", "places")`, "pass", "warning: Lockstep ignores this places"},
		{"in_order, faulty = True, 3", "pass", "1:1: warning: Lockstep ignores this in_order"},
	} {
		got := withoutNotes(recordOneClient(t, c.top, c.body).Plan.Recipe.Warnings())
		if len(got) != min(1, len(c.want)) || !strings.Contains(fmt.Sprint(got), c.want) {
			t.Errorf("%s; %s: got %v, want %q", c.top, c.body, got, c.want)
		}
	}
}

func TestFloatBeyondInt64KeepsItsValue(t *testing.T) {
	for value, want := range map[string]string{"1e19": "10000000000000000000", `float("inf")`: "+inf", `float("nan")`: "NaN"} {
		rec := recordOneClient(t, "", fmt.Sprintf(`create("a", PERSISTENT, value = %s)`, value))
		found := false
		for i := range rec.Trace.Len() {
			found = found || rec.Trace.Cursor().At(i).Msg.Text == `"`+want+`"`
		}
		if !found {
			t.Errorf("%s was not stored as %s", value, want)
		}
	}
}

func TestCreateThatChecksItsOwnerHasNoWarning(t *testing.T) {
	for check, want := range map[string]int{
		`wait(watch("owner"))`: 1,
		`return watch("owner").stat.ephemeralOwner == session_id()`: 0,
		`return exists("owner").ephemeralOwner == session_id()`:     0,
	} {
		text := "def acquire(my):\n    attempt(create, 'owner', EPHEMERAL)\n    " + check + "\ndef release(my):\n    pass\n"
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: text}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Warnings(); len(got) != want {
			t.Errorf("%s: got %v, want %d warnings", check, got, want)
		}
	}
}

func TestWarningsOfAForkWaitForJoin(t *testing.T) {
	p := bindOneClient(t, "", "my.fence = 3 - 4")
	forked := *p
	forked.Recipe = p.Recipe.Fork()
	if _, err := scenarios.Record(t.Context(), &forked, 0, nil, nil); err != nil {
		t.Fatal(err)
	}
	if got := p.Recipe.Warnings(); len(got) != 0 {
		t.Errorf("before Join, got the warnings %v", got)
	}
	p.Recipe.Join(forked.Recipe)
	if got := p.Recipe.Warnings(); len(got) != 1 || !strings.Contains(got[0].Error(), "negative token") {
		t.Errorf("after Join, got the warnings %v, want that of the negative token", got)
	}
}
