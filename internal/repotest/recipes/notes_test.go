package recipes

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// withHelpers returns a recipe whose function f has the given body, in which "; " separates lines.
func withHelpers(body string) string {
	return "def f(my, param = None):\n    " + strings.ReplaceAll(body, "; ", "\n    ") +
		"\ndef g(my):\n    return exists(my.name)\ndef acquire(my):\n    pass\nrelease = acquire\n"
}

var slipCases = map[string]string{
	// Comparisons.
	`if create("a", EPHEMERAL) == False: pass`:          `never equals False; test it with "if" or "not"; change the line to: if not create("a", EPHEMERAL): pass`,
	`if True == exists("a"): pass`:                      `change the line to: if exists("a"): pass`,
	`q = ["é"]; if exists(q[0]) != True and q[0]: pass`: `change the line to: if not exists(q[0]) and q[0]: pass`,
	`if g(my) == True: pass`:                            "g returns a stat or None, which never equals True",
	`w = retry(watch, "a"); if w == None: pass`:         "change the line to: if not w: pass",
	`return delete("a") == None`:                        "delete returns True or False, which never equals None",
	`return create("a", EPHEMERAL) == LOST`:             "only attempt(function, …) turns a lost reply into LOST",
	`return retry(children) != LOST`:                    "retry returns a list, which never equals LOST",
	`return attempt(sync) == "LOST"`:                    "change the line to: return attempt(sync) == LOST",
	`q = children(); return q.index("a") == "0"`:        `q.index("a") is a number, which never equals "0"`,
	`q = children(); return q[0] == int("1")`:           "q[0] is a string, which never equals a number",
	`my.n = create("a", EPHEMERAL); return my.n == 0`:   "my.n is a string or None, which never equals 0",
	`q = children(); return q[0] == q[0]`:               "this compares q[0] with itself",
	`if children: pass`:                                 "change the line to: if children(): pass",

	// Statements without effect.
	`g`:                         "change the line to: g(my)",
	`delete`:                    "delete is a function, and this line does not call it",
	`return "a" + unique`:       `change the line to: return "a" + unique()`,
	`my.name`:                   "so it has no effect",
	`delete("a") == True`:       "this line computes a value, and discards it",
	`q = children(); sorted(q)`: "sorted returns a new value",
	`my.name.strip("c")`:        "strip returns a new value",
	`my.token = 1`:              "nothing reads my.token; Lockstep reads the fencing token from my.fence",
	`my.plaec = 1; my.place = 2; g(my.place)`:   "nothing reads my.plaec (did you mean my.place?)",
	`my.node = 1; node = sync(); g(my.node)`:    "to set the field, write my.node",
	`return; sync()`:                            "line 2 always leaves the block",
	`while True: sync(); sync()`:                "the loop at line 2 ends only by leaving the function",
	`surely(delete(my.name))`:                   "change the line to: surely(delete, my.name)",
	`catch("NoNode", delete("a", version = 1))`: `change the line to: catch("NoNode", delete, "a", version = 1)`,

	// Loops.
	`for n in children():;     if n: sync();     break`:       "this break is inside the loop at line 2",
	`while True:;     if sync(): return;     else: fail("a")`: "this loop never repeats",
}

func notesOn(t *testing.T, body string) string {
	t.Helper()
	r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: withHelpers(body)}, nil)
	if err != nil {
		t.Fatalf("%s: %v", body, err)
	}
	var notes []string
	for _, w := range r.Warnings() {
		if w.Line < 2 || w.Line > 2+strings.Count(body, "; ")+strings.Count(body, "\n") {
			t.Errorf("%s: the note is outside the body: %v", body, w)
		}
		notes = append(notes, w.Message())
	}
	return strings.Join(notes, "\n")
}

func TestNotes(t *testing.T) {
	for body, want := range slipCases {
		if got := notesOn(t, body); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", body, got, want)
		}
	}
}

func TestNotesAreTranslated(t *testing.T) {
	defer i18n.Use("zh")()
	for body := range slipCases {
		got := i18n.Diagnostic(notesOn(t, body))
		for _, english := range []string{"note", "the ", "never", "a string", "a number", "a stat", "or None"} {
			if strings.Contains(got, english) {
				t.Errorf("%s: got %q", body, got)
			}
		}
	}
}

// In each of these, the comparison can vary, the statement has an effect, or the loop can repeat.
func TestNoFalseNotes(t *testing.T) {
	for _, body := range []string{
		`return param == False`,
		`return create("a", EPHEMERAL) == None`,
		`return attempt(create, "a", EPHEMERAL) == LOST`,
		`return retry(sync, until = deadline(5)) == LOST`,
		`return surely(create, "a", EPHEMERAL) == False`,
		`return catch("NoNode", delete, "a") == "NoNode"`,
		`return state() == "LOST" or state() == LOST`,
		`return wait(watch("a"), timeout = 5) == None`,
		`w = watch("a"); return wait(w, timeout = 5) == w`,
		`w = None; if sync(): w = watch("a"); return w != None`,
		`x = False; if sync(): x = exists("a"); return x == False`,
		`x = exists("a"); x, y = param; return x == y or x == True`,
		`my.w = watch("a"); return my.w == None`,
		`my.x = "a"; me = my; me.x = True; return my.x == True`,
		`my.index = lambda: "a"; return my.index() == "a"`,
		`q = children(); q.append(1); return q[-1] == 1`,
		`q = children(); q[0] = 1; return q[0] == 1`,
		`q = children(); q += [1]; return q[-1] == 1`,
		`return children() == [] or len(children()) == 1.0`,
		`return [n for n in param if n == 1]`,
		`return unique() == unique()`,
		`exists = lambda n: True; return exists("a") == True`,
		`return get("a", stat = True) == (None, None)`,
		`return sorted(children(), g)`,
		`param and sync()`,
		`"""A comment."""`,
		`[delete(n) for n in children()]`,
		`children().index("a")`,
		`done = delete("a")`,
		`my.fence = 1`,
		`exists("a").data = 1`,
		`n = 1; return lambda: n`,
		`retry(param())`,
		`while True:;     if sync(): continue;     return`,
		`while True:;     for n in children():;         if n: break;     if sync(): break; sync()`,
		`for n in children():;     if n: return n; return None`,
		`fail = sync; fail(); sync()`,
	} {
		if got := notesOn(t, body); got != "" {
			t.Errorf("%s: got %q", body, got)
		}
	}
}

// Without a certain correction, a note must not offer a line.
func TestNotesWithoutAReplacement(t *testing.T) {
	for _, body := range []string{
		`if attempt(create, "a", EPHEMERAL) == False: pass`, // "not" would also be true of LOST
		`return exists("a") == True`,                        // the result may be used as more than a condition
		"if exists(\n'a') == True: pass",
		`delete`,
		`f`,
		`retry(exists("a"), "b")`,
	} {
		if got := notesOn(t, body); got == "" || strings.Contains(got, "change the line") {
			t.Errorf("%s: got %q", body, got)
		}
	}
}

// A note on a comparison relies on a table of what the built-ins return. Each must give the answer that the note predicts.
func TestNotedComparisonsAreFalse(t *testing.T) {
	calls := []string{`create("a", EPHEMERAL)`, `create("/lock", EPHEMERAL)`, `exists("/lock")`, `exists("a")`, `watch("/lock")`, `watch("a")`,
		`delete("a")`, `get("/lock")`, `get("a")`, `children()`, `by_number(children(), "")`, `sync()`, `unique()`, `clock()`, `pause(1)`,
		`wait(timeout = 1)`, `attempt(sync)`, `retry(exists, "a")`, `"a".find("b")`, `"a".split("b")`}
	noted := 0
	for _, call := range calls {
		for _, constant := range []string{"None", "True", "False", "LOST", `""`, `"a"`, "0", "-1", "[]"} {
			comparison := call + " == " + constant
			if notesOn(t, "return "+comparison) == "" {
				continue
			}
			noted++
			if got := evaluate(t, "zookeeper", comparison); got != "= False" {
				t.Errorf("%s gets a note, but gives %q", comparison, got)
			}
		}
	}
	if noted < len(calls) {
		t.Errorf("only %d comparisons get a note", noted)
	}
}

// In the editor, one file holds every use of a field, so more notes are possible than in the files as they are bundled.
func TestEditableRecipesHaveNoNotes(t *testing.T) {
	tier.Slow(t)
	files, _ := filepath.Glob("../../../lock/recipes/*.star")
	if len(files) < len(recipe.Names()) {
		t.Fatalf("found only %d recipes", len(files))
	}
	texts := map[string]string{}
	for _, file := range files {
		if r, err := recipe.Read(filepath.Base(file), recipe.Library); err == nil && r.IsLock() {
			texts[file] = r.Inlined()
		}
	}
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		if p.Exercise.Ask != "" && !p.Exercise.Blank {
			texts["the starter of "+name] = p.Starter()
		}
		if warnings := p.Warnings(); len(warnings) > 0 {
			t.Errorf("%s: %v", name, warnings)
		}
	}
	for name, text := range texts {
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: text}, recipe.Library)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if len(r.Warnings()) > 0 {
			t.Errorf("%s: %v", name, r.Warnings())
		}
	}
}

func TestErrorsShowTheWayOut(t *testing.T) {
	for body, want := range map[string]string{
		`w = watch("a"); if w is None: return`:                     "change the line to: if not w: return",
		`w = watch("a") if param else None; if w != null: wait(w)`: "change the line to: if w: wait(w)",
		`if param is not None: wait(param)`:                        "change the line to: if param: wait(param)",
		`if param is not None: sync()`:                             "change the line to: if param != None: sync()",
		`w = watch("a"); return w is None`:                         `a watch never equals None, even if the znode is missing; Starlark has no "is"; test it with "if" or "not"`,
		`if exists("a") === false: return`:                         `change the line to: if not exists("a"): return`,
		`if !exists("a") || !param: return`:                        `change the line to: if not exists("a") or not param: return`,
		`if !param == 1: return`:                                   `use the Python operators`,
		`param++`:                                                  "change the line to: param += 1",
		`create("a", zk.CreateMode.PERSISTENT_SEQUENTIAL)`:         `change the line to: create("a", PERSISTENT_SEQUENTIAL)`,
		`create("a", SEQUENTIAL_EPHEMERAL)`:                        "did you mean EPHEMERAL_SEQUENTIAL?",
		`create("a", EPHEMERAL | SEQUENTIAL)`:                      `change the line to: create("a", EPHEMERAL_SEQUENTIAL)`,
		`create("a", SEQUENCE + EPHEMERAL)`:                        `change the line to: create("a", EPHEMERAL_SEQUENTIAL)`,
		`create("a", EPHEMERAL, SEQUENTIAL)`:                       `change the line to: create("a", EPHEMERAL_SEQUENTIAL)`,
		`create("a", [EPHEMERAL, SEQUENTIAL])`:                     `change the line to: create("a", EPHEMERAL_SEQUENTIAL)`,
		`create("a", zk.FlagEphemeral|zk.FlagSequence)`:            `change the line to: create("a", EPHEMERAL_SEQUENTIAL)`,
		`create("a", ZOO_EPHEMERAL | ZOO_SEQUENCE)`:                `change the line to: create("a", EPHEMERAL_SEQUENTIAL)`,
		`create("a", SEQUENTIAL)`:                                  "use the single mode",
		`create("a", EPHEMERAL, sequential = True)`:                "use the single mode",
		`wait(param, 2.5)`:                                         "as in timeout = 5000 for five seconds",
		`wait(param, 5000)`:                                        "as in timeout = 5000",
		`exists("a", True)`:                                        "use watch(name)",
		`create(EPHEMERAL, "a")`:                                   "the name comes first",
		`by_number(children, "a")`:                                 "cannot use the function children as the names argument of by_number; call it with parentheses",
		`my.place = 1; delete(place)`:                              "write my.place for the field",
		`sync() // flush`:                                          "undefined: flush",
		`// flush`:                                                 "start it with #",
	} {
		_, err := recipe.Parse(recipe.Source{File: "mine.star", Text: withHelpers(body)}, nil)
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", body, err, want)
		}
	}
	for code, want := range map[string]string{
		`"lock-" + 1`:             `invalid operation: string + int; the operands are "lock-" and 1`,
		`None < 1`:                "the operands are None and 1",
		`int("lock-0000000001")`:  "as in int(name[-10:])",
		`n = 0; watch(n)`:         "cannot use 0 as the name argument of watch; pass a znode's name",
		`wait(watch_children())`:  "unpack it first",
		`wait(watch("a"), 2 * 5)`: "pass a timeout by name",
		`wait(deadline(5))`:       "pass timeout = ms",
		`wait([watch("a")])`:      "write wait(*sources)",
		`EPHEMERAL | PERSISTENT`:  "use the single mode",
		`sorted(children)`:        "got function, want iterable; to use the result of a function, call it",
		`len(children)`:           "call it with parentheses",
		`min(children)`:           "call it with parentheses",
		`children[0]`:             "call it with parentheses",
		`children[1:]`:            "call it with parentheses",
		`"a" + unique`:            "call it with parentheses",
		`clock > 5`:               "call it with parentheses",
		`children.sort(); 1`:      "call it with parentheses",
		`children().length`:       "use len(x)",
		`children.index("a")`:     "call it with parentheses, as in children(…)",
		`children().index("/a")`:  `index cannot find "/a" in the list of names; it needs the whole name`,
		`children().index("a")`:   "its znode was deleted",
	} {
		if got := evaluate(t, "zookeeper", code); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", code, got, want)
		}
	}
}
