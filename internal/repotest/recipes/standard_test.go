package recipes

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

func checkValues(t *testing.T, setup string, cases map[string]string) {
	t.Helper()
	for code, want := range cases {
		if got := evaluate(t, "zookeeper", setup+code); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", code, got, want)
		}
	}
}

func TestChildrenBehaveLikeList(t *testing.T) {
	checkValues(t, `create("a", EPHEMERAL); c = children(); `, map[string]string{
		`[c == ["a"], ["a"] == c, c != ["a"], c == [], c == ("a",), c == children()]`: "= [True, True, False, False, False, True]",
		`[(c, 1) == (["a"], 1), c in [["a"]], {1: c} == {1: ["a"]}, c < ["b"]]`:       "= [True, True, True, True]",
		`[c + ["b"], ["b"] + c, c + c, 2 * c, c[:1], c[::-1]]`:                        `= [["a", "b"], ["b", "a"], ["a", "a"], ["a", "a"], ["a"], ["a"]]`,
		`d = c; c.append("b"); c.remove("a"); [d, len(d), d[0], d.index("b")]`:        `= [["b"], 1, "b", 0]`,
		`c[0] = "z"; c += ["y"]; c`:                                                   `= ["z", "y"]`,
		`[c.pop(), bool(c), "a" in c, type(c)]`:                                       `= ["a", False, False, "list"]`,
		`pause(1); delete("a"); [children(), c]`:                                      `= [[], ["a"]]`,
		`c.append("n0000000001"); by_number(c, "n")`:                                  `= ["n0000000001"]`,
		`c.index("b")`: "its znode was deleted",
	})
}

func TestStandardFunctions(t *testing.T) {
	checkValues(t, "", map[string]string{
		`"{} {x}".format(1, x = "a-b".replace("-", "+"))`:       "= 1 a+b",
		`[ord("a"), chr(98), repr("c"), hash("")]`:              `= [97, "b", "\"c\"", 0]`,
		`[sum([1, True, 0.5]), pow(2, 10), pow(2, -1)]`:         "= [2.5, 1024, 0.5]",
		`["7".zfill(3), "-7".zfill(3), "1234".zfill(3)]`:        `= ["007", "-07", "1234"]`,
		`x = [1, 2]; i = 0; x[i + 1] += 1; x[-1] *= 2; x`:       "= [1, 6]",
		`x = [[1], [2]]; k = [0, 1]; x[k.pop()][0] += 5; x + k`: "= [[1], [7], 0]",
	})
}

func TestStandardFunctionsAreLimited(t *testing.T) {
	tier.Slow(t)
	nested := "x = [1]; y = [1]; k = (1,); " + strings.Repeat("x = [x] * 50; y = [y] * 50; k = (k,) * 50; ", 6)
	const steps, memory = "2 million steps", "memory limit exceeded"
	checkValues(t, nested+`s = "{0}" * 100000; `, map[string]string{
		"x == y": steps, "x != y": steps, "x < y": steps, "{1: x} == {1: y}": steps,
		"x in [y]": memory, "[x].index(y)": memory, "sorted([x, y])": memory, "repr(x)": memory,
		"{k: 1}": memory, "{}.get(k)": memory, "{1: 2}[k]": memory,
		"s.format(s)": memory, `s.replace("", s)`: memory, "s.zfill(2000000000)": memory, "pow(3, 1 << 40)": memory,
	})
}

func TestAcquireResult(t *testing.T) {
	for result, want := range map[string]string{"True": "", "None": "", "False": "acquire returned False"} {
		recipe := "def acquire(my):\n    return " + result + "\ndef release(my):\n    pass"
		if got := runRecipe(t, recipe, "start: c1, wait: 1s"); got != want {
			t.Errorf("return %s: got %q, want %q", result, got, want)
		}
	}
}
