package recipes

import (
	"strings"
	"testing"
)

func TestMemoryLimitCoversWhatFunctionsKeep(t *testing.T) {
	const recipe = `
def chunk():
    return "0123456789abcdef" * 100000
def closure(x):
    return lambda: x
def acquire(my):
    big = []
    SETUP
    for i in range(COUNT):
        STEP
        pause(1)
def release(my):
    pass
`
	const exceeded = "variables hold more than 32 MB"
	for name, c := range map[string]struct{ setup, count, step, want string }{
		"cell":              {"def keep(): return big", "100", "big.append(chunk())", exceeded},
		"discarded closure": {"(lambda: big)()", "100", "big.append(chunk())", exceeded},
		"free variable":     {"pass", "100", "big.append(closure(chunk()))", exceeded},
		"default argument":  {"pass", "100", "big.append(lambda x = chunk(): x)", exceeded},
		"method":            {"add = [].append", "100", "add(chunk())", exceeded},
		"shared and cyclic": {"def keep(): return big, keep", "15", "big.append(chunk()); chunk(); chunk()", ""},
	} {
		source := strings.NewReplacer("SETUP", c.setup, "COUNT", c.count, "STEP", c.step).Replace(recipe)
		got := runRecipe(t, source, "start: c1, wait: 200s")
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
