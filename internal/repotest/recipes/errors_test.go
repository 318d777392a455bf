package recipes

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// runRecipe runs a recipe with one client. It returns the error of acquire, or "stopped: " and the diagnostic.
func runRecipe(t *testing.T, recipe, script string) string {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", fmt.Appendf(nil, "title: T\nchapter: C\ngoal: G\nprocesses: 1\nscript: [%s]\nlock: |\n  %s\n",
		script, strings.ReplaceAll(recipe, "\n", "\n  ")))
	if err != nil {
		return "stopped: " + err.Error()
	}
	p, err := s.Bind(nil)
	if err != nil {
		return "stopped: " + err.Error()
	}
	r, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		return "stopped: " + err.Error()
	}
	if r.Stopped != nil {
		return "stopped: " + r.Stopped.Error()
	}
	if r.Result.AcquireError == "" && !r.Result.OK() {
		return "the script did not finish"
	}
	return r.Result.AcquireError
}

// evaluate runs statements separated by "; " in acquire, and returns "= " and the value of the last one.
func evaluate(t *testing.T, service, code string) string {
	t.Helper()
	lines := strings.Split(code, "; ")
	lines[len(lines)-1] = `fail("= " + str(` + lines[len(lines)-1] + "))"
	return runRecipe(t, fmt.Sprintf("service = %q\ntable = \"t (name TEXT PRIMARY KEY)\"\ndef acquire(my):\n    %s\ndef release(my):\n    pass",
		service, strings.Join(lines, "\n    ")), "start: c1, wait: 5s")
}

func TestNameOutsideItsFunction(t *testing.T) {
	_, err := recipe.Parse(recipe.Source{File: "mine.star", Text: "def acquire(my):\n    pass\nmy.fence = 1\n"}, recipe.Library)
	if err == nil || !strings.Contains(err.Error(), "check this line's indentation") || strings.Contains(err.Error(), "did you mean") {
		t.Errorf("got the error %v", err)
	}
}

func TestCatchNamedErrors(t *testing.T) {
	for _, c := range []struct{ service, code, want string }{
		{"zookeeper", `catch("NoNode", children, "x")`, "= NoNode"},
		{"zookeeper", `catch("NoNode", create, "x", mode = EPHEMERAL)`, "= x"},
		{"zookeeper", `e = catch(["NotEmpty", "NoNodeError"], retry, children, "x"); ` +
			`[bool(e), e == "NoNode", "NoNode" != e, e in ("NotEmpty", "NoNode"), e not in ["NoNode"], e == None, e.name]`,
			`= [False, True, False, True, False, False, "NoNode"]`},
		{"zookeeper", `catch("NoNode", lambda: str(catch("NotEmpty", children, "x")) + "!") == "NoNode"`, "= True"},
		{"zookeeper", `catch("NoNode", fail, catch("NoNode", children, "x"))`, "= NoNode"},
		{"zookeeper", `catch("NoNod", children)`, "did you mean"},
		{"zookeeper", `catch(["WRONGTYPE"], children)`, `unknown error name "WRONGTYPE"`},
		{"zookeeper", `catch(NoNode, children)`, `catch("NoNode", f, …)`},
		{"zookeeper", `catch("NoNode")`, `missing argument "function"`},
		{"zookeeper", `catch("NoNode", children, nme = "x")`, `unexpected argument "nme"`},
		{"zookeeper", `name = create("x-", EPHEMERAL_SEQUENTIAL); by_number(children(), "y-").index(name)`, "by_number left out its znode"},
		{"zookeeper", `name = create("/x-", EPHEMERAL_SEQUENTIAL); by_number(children(), "x-").index(name)`, "only the children of /lock"},
		{"zookeeper", `name = create("d/x-", EPHEMERAL_SEQUENTIAL, parents = True); children().index(name)`, "cannot find /lock/d/x-0000000000"},
		{"zookeeper", `name = create("/x-", EPHEMERAL_SEQUENTIAL); delete("/" + name); children("/").index(name)`, "its znode was deleted"},
		{"zookeeper", `deadline(1).over`, "passed"},
		{"redis", `eval("redis.call('hset', 'k', 'f', 1)", [], []); catch("WRONGTYPE", get, "k")`, "= WRONGTYPE"},
	} {
		if got := evaluate(t, c.service, c.code); !strings.Contains(got, c.want) {
			t.Errorf("%s\n got %s\nwant %s", c.code, got, c.want)
		}
	}
	for _, code := range []string{`attempt(children, "x")`, `catch("NotEmpty", children, "x")`, `catch("NoNode", fail, "NoNode")`} {
		if got := evaluate(t, "zookeeper", code); got != "NoNode" {
			t.Errorf("%s: got %s, want acquire to fail", code, got)
		}
	}
}

func TestErrorsKeepOwnTextInTranslation(t *testing.T) {
	defer i18n.Use("zh")()
	const own = "bad state; expected 1, got 2"
	for _, code := range []string{`int("%s")`, `float("%s")`, `"{%s}".format(a = 1)`, `wait("%s, and then a long tail")`} {
		recipe := "def acquire(my):\n    " + fmt.Sprintf(code, own) + "\ndef release(my):\n    pass"
		message, _, _ := strings.Cut(runRecipe(t, recipe, "start: c1, wait: 1s"), "\n")
		if got := i18n.Diagnostic(message); !strings.Contains(got, own) {
			t.Errorf("%s: got %s", code, got)
		}
	}
}
