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
	} {
		f, program, err := starlark.SourceProgramOptions(&syntax.FileOptions{}, "a.star", prelude+body, func(string) bool { return true })
		if err != nil {
			t.Fatalf("%s: %v", body, err)
		}
		globals, err := program.Init(&starlark.Thread{}, nil)
		if err != nil {
			t.Fatalf("%s: %v", body, err)
		}
		if got := NewProgram([]*syntax.File{f}).Relevance(globals, true).Field("n"); got != want {
			t.Errorf("%s: got %d, want %d", body, got, want)
		}
	}
}
