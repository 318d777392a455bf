package recipes

import (
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

const emptyLock = "def acquire(my):\n    pass\ndef release(my):\n    pass\n"

// withAcquire returns a lock whose acquire has the given lines.
func withAcquire(lines ...string) string {
	return strings.Replace(emptyLock, "pass", strings.Join(lines, "\n    "), 1)
}

// readWarnings returns the warnings of a recipe that must be valid, one on each line. The recipe may load lib.star,
// which reads my.node and assigns my.mark.
func readWarnings(t *testing.T, text string) string {
	t.Helper()
	open := func(string) (string, error) { return "def swap(c):\n    c.mark = c.node\n", nil }
	r, err := recipe.Parse(recipe.Source{File: "a", Text: text}, open)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	var lines []string
	for _, w := range r.Warnings() {
		line, _, _ := strings.Cut(w.Error(), "\n")
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func TestLikelyMistakesAreWarnings(t *testing.T) {
	for text, want := range map[string]string{
		withAcquire("delete(my.node)"):                              "a:2:15: warning: my.node is never assigned, so it is always None",
		withAcquire("my.place = 'a'", "delete(my.palce, my.place)"): "(did you mean my.place?)",
		withAcquire("node = 'a'", "delete(node, my.node)"):          "line 2 assigns a local variable, so write my.node there",
		withAcquire("delete(my.session)"):                           "use session_id()",
		withAcquire("my.zk.delete('a')"):                            "call delete(…) directly",
		"def acquire(c):\n    delete(c.node)\nrelease = acquire\n":  "c.node is never assigned, so it is always None",
		emptyLock + "    def give_up(my):\n        pass\n":          "unindent its def to the left margin, together with its body",
		withAcquire("holds(1, 2)") + "def holds(a, b):\n    pass\n": "it cannot be called as holds(my)",
		withAcquire("if my.name:\n\tpass"):                          "takes a tab for eight columns",
	} {
		if got := readWarnings(t, text); !strings.HasSuffix(got, want) {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestCorrectStylesHaveNoWarnings(t *testing.T) {
	for _, text := range []string{
		withAcquire("join(my)", "delete(my.node)") + "def join(c):\n    c.node = 'a'\n",
		withAcquire("my.node = 'a'", "swap(my)", "delete(my.mark)") + "load('lib.star', 'swap')\n",
		withAcquire("for my in children():", "    delete(my.strip())"),
		withAcquire("def start():", "    sync()", "start()"),
		withAcquire("create(*['a', EPHEMERAL])", "if get('a', **{'stat': True}) == 1:", "    catch(*['NoNode', sync])"),
		emptyLock + "table = 3\n",
		emptyLock + "def give_up(my, why = None, *, force = False, **options):\n    pass\n",
	} {
		if got := readWarnings(t, text); got != "" {
			t.Errorf("%s\ngot %s", text, got)
		}
	}
}

func TestEntryPointsThatCannotBeCalled(t *testing.T) {
	for _, header := range []string{"give_up()", "give_up(self, my)", "give_up(my, *, force)", "give_up(*, my = None)", "give_up(**my)"} {
		_, err := recipe.Parse(recipe.Source{File: "a", Text: emptyLock + "def " + header + ":\n    pass\n"}, nil)
		if err == nil || !strings.Contains(err.Error(), "expected def give_up(my)") {
			t.Errorf("%s: got %v", header, err)
		}
	}
}

func TestUnpackedArguments(t *testing.T) {
	for code, want := range map[string]string{
		`create(*["a"], **{"mode": EPHEMERAL})`: "= a",
		`"ab".startswith(*["a"]) and "yes"`:     "= yes",
		`delete(*[])`:                           `missing argument "name"`,
		`max(*range(1 << 30))`:                  "memory limit exceeded",
	} {
		if got := evaluate(t, "zookeeper", code); !strings.Contains(got, want) {
			t.Errorf("%s\n got %s\nwant %s", code, got, want)
		}
	}
}
