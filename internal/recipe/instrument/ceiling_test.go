package instrument

import (
	"testing"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

func TestCeilings(t *testing.T) {
	const prelude = `
LIMIT = 8
DELAYS = [100, 200, 400]
def capped(x):
    return min(x, 4)
def acquire(my):
    my.n += 1
    `
	for body, want := range map[string]Ceiling{
		`pause(pow(2, my.n))`:                     Irrelevant,
		`get(my.n > 3)`:                           4,
		`get(my.n > 3 or LIMIT == my.n)`:          9,
		`get(capped(2 * my.n + 1) - 1)`:           5,
		`m = my.n + 1; get(m < 3)`:                4,
		`m = my.n; m -= 1; get(m < 3)`:            exact,
		`m = 0; m += my.n; get(m < 3)`:            exact,
		`my.n //= 2; get(my.n < 3)`:               exact,
		`get(min(my.n - 9, 1))`:                   exact,
		`get(my.n % 10 == 0)`:                     exact,
		`get(max(my.n, 3))`:                       exact,
		`LIMIT = my.limit; get(my.n > LIMIT)`:     exact,
		`get(DELAYS[min(my.n, len(DELAYS) - 1)])`: 3,
		`get(my.n > my.limit)`:                    exact,
		`get(my.n > 3); get("%d" % my.n)`:         exact,

		`d = {"k": my.n}; print(d)`:                                  Irrelevant,
		`d = {"k": my.n}; get(d["other"])`:                           Irrelevant,
		`d = {"k": my.n}; e = d; get(e.get("k") > 3)`:                4,
		`d = {"k": my.n}; get(d[my.key])`:                            exact,
		`d = {"k": my.n}; get(d.values())`:                           exact,
		`d = {"k": my.n}; get("%(k)d" % d)`:                          exact,
		`d = {"a": {"k": my.n}}; get(d["a"])`:                        exact,
		`d = {}; d["k"] = my.n; pause(d["k"])`:                       Irrelevant,
		`d = {}; e = d; d["k"] = my.n; get(e)`:                       exact,
		`d = {}; e = d; e["k"] = my.n; get(d)`:                       exact,
		`d = {}; d = my.d; d["k"] = my.n`:                            exact,
		`d = {"k": 0}; d["k"] += my.n; get(d["k"] > 3)`:              exact,
		`d = {"k": my.n}; e = d; e["k"] = e.get("k", 0) + 1`:         Irrelevant,
		`d = {"k": my.n}; e = my.e; e["k"] = d["k"] + 1`:             exact,
		`d = my.d; get(d.get("k", my.n))`:                            exact,
		`log = []; log.append((1, my.n)); print(len(log))`:           Irrelevant,
		`i, log = 0, []; log += [my.n]; fail("%s" % log)`:            Irrelevant,
		`my.log = []; my.log.append(my.n); get(my.log == None)`:      Irrelevant,
		`log = []; log.append(my.n); get(len(log) > 3)`:              exact,
		`log = []; log.append(my.n); print(log[0])`:                  exact,
		`log = []; log.append(my.n); other = log`:                    exact,
		`log = []; log = my.other; log.append(my.n)`:                 exact,
		`my.log = []; [0 for my.log in my.all]; my.log.append(my.n)`: exact,
	} {
		f, program, err := starlark.SourceProgramOptions(&syntax.FileOptions{}, "a.star", prelude+body, func(string) bool { return true })
		if err != nil {
			t.Fatalf("%s: %v", body, err)
		}
		globals, err := program.Init(&starlark.Thread{}, nil)
		if err != nil {
			t.Fatalf("%s: %v", body, err)
		}
		if got := NewProgram([]*syntax.File{f}).Relevance(globals, true).Field("n").Ceiling; got != want {
			t.Errorf("%s: got %d, want %d", body, got, want)
		}
	}
}
