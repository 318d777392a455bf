package python

import (
	"strings"
	"testing"
)

func isBuiltin(name string) bool { return name == "create" }

var rewrites = map[string]string{
	"import a, b\nfrom c import (d,\n  e)":                            "\n\n",
	"async def f(a: dict[str, int] = {}, *b: int) -> list[str]:  # c": "def f(a = {}, *b):  # c",
	"my.n: int = await g()":                                           "my.n = g()",
	"if a is not None and b is None: raise E('x', 1)":                 "if a != None and b == None: fail('x')",
	"raise TimeoutError":                                              `fail("TimeoutError")`,
	"assert a < b, 'x'":                                               "if not (a < b): fail('x')",
	"del a.b[c[0]]\ndelete(my.x); del my.x":                           "a.b.pop(c[0])\ndelete(my.x); my.x = None",
	"x = -f(a)[0] ** 2 ** -n * 3":                                     "x = -pow(f(a)[0], pow(2, -n)) * 3",
	"x = sum(1 for a in b), (c for c in d)":                           "x = sum([1 for a in b]), [c for c in d]",
	"if 0 <= i + 1 < len(a):":                                         "if 0 <= i + 1 and i + 1 < len(a):",
	`x = f"{a[1:]}/{n:010d} {{}} {b!r} {2 ** c}"`:                     `x = "{}/{} {{}} {} {}".format(a[1:], str(n).zfill(10), repr(b), pow(2, c))`,
	`x = "n%010d" % min(a) + "%s %5.1f%%" % (a, b)`:                   `x = "n%s" % str(min(a)).zfill(10) + "%s %s%%" % (a, b)`,
	`x = "{}{:03d}".format(a, b)`:                                     `x = "{}{}".format(a, str(b).zfill(3))`,
	"f('a'\n  'b' % c)":                                               "f(('a' +\n  'b') % c)",
	"time.sleep(0.07); sleep(a + 1_000)":                              "pause(70); pause((a + 1000) * 1000)",
	"zk.create(str(uuid.uuid4()).encode(), b'')":                      "create(unique(), '')",
	"my.a.sort(key = len)":                                            "my.a = sorted(my.a, key = len)",
	"eval(S, 1, k, a)":                                                "eval(S, [k], [a])",
	"try:\n  f(a)\nexcept e.A:\n  g()":                                "result = catch(\"A\", f, a)\n\nif result == \"A\":\n  g()",
	"try:\n  x = f()\n  break\nexcept (A, B) as e:\n  g()":            "e = catch([\"A\", \"B\"], f)\nif e not in [\"A\", \"B\"]:\n  x = e; break\nelse:\n  g()",
}

func TestRewrites(t *testing.T) {
	for text, want := range rewrites {
		edits := Edits(text, isBuiltin)
		if got := Apply(text, edits); got != want || edits[0].Manual {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestValidCodeNeedsNoEdits(t *testing.T) {
	for _, text := range []string{
		"x = 'a is b ** c' # import this", "def f(a, **b): return {a: 1}", "x = a < b and c < d, a << 1 < b, f(a == b) == c",
		"def sleep(n): pass\nsleep(1)", "def f(zk): zk.create()", "x = [a for a in b]", "x = '%s %%5d' % a", "my.sort()",
		"if a:\n  for b in c:\n    pass\nelse:\n  pass", "x = '''\nimport a\n'''",
	} {
		if edits := Edits(text, isBuiltin); edits != nil {
			t.Errorf("%s: got %v", text, edits)
		}
	}
}

func TestManualEdits(t *testing.T) {
	for _, text := range []string{"class A:", "with a as b:", "global a", "del my.x", "del(my.x)", "del 'a'", "Sure! This is it:", "if not a < b < c:", "x = a < f() < c", "if (a := b):",
		"try:\n  f()\n  g()\nexcept A:\n  pass", "try:\n  f()\nexcept Exception:\n  pass", "try:\n  f()\nfinally:\n  pass"} {
		if edits := Edits(text, isBuiltin); edits == nil || !edits[0].Manual {
			t.Errorf("%s: got %v", text, edits)
		}
	}
}

// FuzzEdits checks that edits are ordered, lie inside the file and keep its line numbers.
func FuzzEdits(f *testing.F) {
	for text := range rewrites {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		edits, last := Edits(text, isBuiltin), 0
		for _, e := range edits {
			if e.Line <= last || e.Column < 1 || len(e.Reasons) == 0 {
				t.Fatalf("invalid edit %+v", e)
			}
			last = e.Line
		}
		if got := Apply(text, edits); strings.Count(got, "\n") != strings.Count(text, "\n") {
			t.Errorf("the number of lines changed: %q", got)
		}
	})
}

func FuzzFindUnclosed(f *testing.F) {
	f.Add("x = f(a[1), '('\ny = {", 2, 6)
	f.Fuzz(func(t *testing.T, text string, line, column int) {
		b, ok := FindUnclosed(text, line, column)
		if ok && !strings.HasPrefix(text[offsetOf(text, b.Line, b.Column):], b.Open) {
			t.Errorf("%q has no %+v", text, b)
		}
	})
}
