package recipes

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
)

// withoutNotes removes the notes, which the bare expressions of these tests would all get.
func withoutNotes(warnings []*mistake.Error) []*mistake.Error {
	return slices.DeleteFunc(warnings, func(w *mistake.Error) bool { return strings.HasPrefix(w.Found, "note: ") })
}

func TestRedisRecipeWarnings(t *testing.T) {
	for code, want := range map[string]string{
		`set("k", 1, nx = True) == None`:                        "3:28: warning: set returns True or False",
		`0 == setnx("k", 1)`:                                    "setnx returns True or False",
		`n = retry(delete, "k"); n != 1`:                        "delete returns True or False",
		`exists("k") == False`:                                  "the result of exists never equals False",
		`zrange("k", 0, 1) == True`:                             "the result of zrange never equals True",
		`get("k") == b"held"`:                                   "b prefix",
		`set("k", 1, get = True) == None`:                       "",
		`expire("k", 10)`:                                       "write 10000 for 10 s",
		`n = 600; catch("ERR", retry, expire, "k", n)`:          "write 600000 for 600 s",
		`got = None; got = set("k", 1, nx = True); got == None`: "set returns True or False",
		`my.ok = setnx("k", 1); my.ok != 0`:                     "setnx returns True or False",
		`n = set("k", 1); n = get("k"); n == None`:              "",
		`expire("k", 900)`:                                      "write 900000 for 900 s",
		`hour = 60 * 60; expire("k", hour)`:                     "write 3600000 for 3600 s",
		`expire("k", my.lease // 1000)`:                         "pass my.lease",
		`expire("k", 30 * 1000)`:                                "",
		`pause(0.07)`:                                           "write 70 for 0.07 s",
		`wait(timeout = 0.5)`:                                   "write 500 for",
		`set("k", 1, ex = my.lease)`:                            "my.lease // 1000",
		`expire("k", 5000); expire("k", 0)`:                     "",
		`pexpire("k", 10); expire("k", ms = 10)`:                "",
		`blpop("k", 0.5); wait(timeout = my.lease)`:             "",
		`delete("k", "l") == 2`:                                 "",
		`attempt(delete, "k") == LOST`:                          "",
		`n = delete("k"); n = int(n); n == 1`:                   "",
		`setnx = lambda: 0; setnx() == 0`:                       "",
		`catch("ERR", setnx, "k", 1) == "ERR"`:                  "",
	} {
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: "service = 'redis'\ndef f(my):\n    " + code}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := withoutNotes(r.Warnings()); (len(got) == 0) != (want == "") || !strings.Contains(fmt.Sprint(got), want) {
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

func TestClientLibraryAdvice(t *testing.T) {
	for _, c := range []struct{ service, code, want string }{
		{"zookeeper", `zk.ensure_path("a")`, `str(ensure_path("a"))`},
		{"zookeeper", `client.client_id`, "use session_id()"},
		{"redis", `conn.setnx("k", 1)`, "call setnx(…) directly"},
		{"redis", `batch = pipeline(); bacth.get("k")`, "did you mean batch"},
		{"database", `cur.execute("SELECT 1")`, "use sql(statement"},
		{"database", `conn.commit()`, `sql("BEGIN")`},
		{"database", `sql("SELECT 1").fetchone()`, "sql(…)[0]"},
		{"database", `sql("DELETE FROM t").rowcount`, "number of changed rows"},
	} {
		if got := evaluate(t, c.service, c.code); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.code, got, c.want)
		}
	}
}

func TestBackgroundErrorPosition(t *testing.T) {
	for _, call := range []string{`background(pause, [])`, `background(background, len, 1)`, `background(retry, execute_command, "SPOP", "k")`} {
		if got := evaluate(t, "redis", call+"; pause(100)"); !strings.Contains(got, "test.yaml:10:") {
			t.Errorf("%s: got %q, want an error at line 10", call, got)
		}
	}
}

func TestZooKeeperRecipeWarnings(t *testing.T) {
	const kazooCreate = `my.node = create(my.lock + "/n-", ephemeral = True, sequence = True); `
	for code, want := range map[string]string{
		kazooCreate + `children()[0] != my.node`:                              "full path",
		kazooCreate + `children().index(my.node)`:                             "full path",
		kazooCreate + `my.node[len(my.lock) + 1:]`:                            "full path",
		kazooCreate + `my.node.split("/")[-1] in children(); my.node != None`: "",
		`n = create("n-", EPHEMERAL_SEQUENTIAL); n in children()`:             "",
		`get("a")[0]`:                                                                       "stat = True",
		`r = retry(get, "a"); r[1].version`:                                                 "stat = True",
		`data, stat = get("a")`:                                                             "stat = True",
		`get("a", stat = True)[0]`:                                                          "",
		`create("owner", my.name, ephemeral = True)`:                                        "NodeExists",
		`my.node = create(my.lock + "/owner", EPHEMERAL)`:                                   "NodeExists",
		`create(my.name, EPHEMERAL); create("dir", PERSISTENT)`:                             "",
		`catch("NodeExists", create, "owner", EPHEMERAL)`:                                   "",
		"ok = create('owner', EPHEMERAL)\n    if not ok: fail('taken')":                     "",
		"d = {}\n    d['n'] = create('owner', EPHEMERAL)\n    if not d['n']: fail('taken')": "",
		"pass\ndef giveUp(my): pass":                                                        "nothing calls giveUp",
		"giveup(my)\ndef giveup(my): pass":                                                  "",
		"pass\ndef giveup(my): pass\ndef give_up(my): pass":                                 "",
		"if exists('a'): return True":                                                       "return False",
		"if exists('a'): return True\n    return False":                                     "",
		"while True:\n        if exists('a'): return True":                                  "",
	} {
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: "def release(my): pass\ndef acquire(my):\n    " + code}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := withoutNotes(r.Warnings()); (len(got) == 0) != (want == "") || !strings.Contains(fmt.Sprint(got), want) {
			t.Errorf("%s: got %v, want %q", code, got, want)
		}
	}
}

func TestBundledRecipesHaveNoWarnings(t *testing.T) {
	for _, r := range recipe.Recipes() {
		if got := r.Warnings(); len(got) > 0 {
			t.Errorf("%s: %v", r.Name, got)
		}
	}
}
