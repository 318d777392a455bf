package check

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

// rewrite replaces a pattern in a recipe.
type rewrite struct {
	from *regexp.Regexp
	to   string
}

func rewrites(pairs ...string) (all []rewrite) {
	for i := 0; i < len(pairs); i += 2 {
		all = append(all, rewrite{regexp.MustCompile("(?m)" + pairs[i]), pairs[i+1]})
	}
	return all
}

// mutations are plausible mistakes in Starlark, Lua and SQL.
var mutations = rewrites(
	`^( +)[a-z_.]+\(.*\) *$`, "${1}pass", `^( +)[a-z_.]+ [-+]?= .*$`, "${1}pass", `^( +)return.*$`, "${1}pass", `^ +redis\.call.*\n`, "",
	`^( +)(wait|pause)\(.*$`, "$0\n${1}return", `\bif not `, "if ", `\bif ([a-z_.]+):`, "if not $1:", `\bif .*:`, "if True:", `\bif .*:`, "if False:",
	`while not`, "if not", `while True`, "for _ in range(3)", `while True`, "for _ in range(12)",
	`==`, "!=", `== 0`, "<= 1", `== 1`, "== 0", `== 0`, "== 1", ` < `, " <= ", ` > `, " >= ", `<=`, ">", ` and `, " or ", ` - 1`, "", `\[-1\]`, "[0]", `\+= 1`, "+= 2",
	`EPHEMERAL`, "PERSISTENT", `_SEQUENTIAL`, "", `(EPHEMERAL|PERSISTENT)\)`, "PERSISTENT, ttl = 2000)", `sorted\(`, "list(", `by_number\(children\(\), "[a-z-]*"\)`, "list(children())",
	`surely\((\w+), `, "attempt($1, ", `attempt\((\w+), `, "$1(", `attempt\(`, "surely(", `surely\(`, "retry(",
	`unique\(\)`, `"token"`, `, nx = True`, "", `, px = my\.lease`, "", `my\.lease`, "1500", `my\.lease`, "(my.lease * 4)", `if redis\.call.* then`, "if true then",
	`"pexpire"`, `"expire"`, `ARGV\[2\]`, "ARGV[1]", ` AND owner = \?`, " AND ? NOT NULL", ` PRIMARY KEY`, "", `now\(\) \+ \?`, "now() + ? / 1000",
	`, ends = excluded\.ends`, "", ` OR owner = excluded\.owner`, "", `DO NOTHING`, "DO UPDATE SET owner = excluded.owner", `ROLLBACK`, "COMMIT",
	`\z`, "\nin_order = True\n",
)

// mutate applies one random mutation at one random position.
func mutate(text string, rng *rand.Rand) string {
	for {
		m := mutations[rng.IntN(len(mutations))]
		if matches := m.from.FindAllStringSubmatchIndex(text, -1); matches != nil {
			at := matches[rng.IntN(len(matches))]
			return text[:at[0]] + string(m.from.ExpandString(nil, m.to, text, at)) + text[at[1]:]
		}
	}
}

// restyling changes how a recipe is written without changing its verdict.
type restyling struct {
	name    string
	changes []rewrite
	suffix  string
	// Some styles are equivalent only in a correct lock. Polling repairs a missed notification, for example.
	onlyIfCorrect bool
	// unless is text whose presence in a recipe makes the style a real change.
	unless string
}

// nameAsToken makes each client use the same token in every round. That breaks a recipe that keeps a set of used tokens,
// as TestSecondRoundFindsReusedToken shows.
var nameAsToken = restyling{name: "name as token", changes: rewrites(`unique\(\)`, "my.name"), onlyIfCorrect: true, unless: `"sadd"`}

var restylings = []restyling{
	{name: "column names", changes: rewrites(`\bends\b`, "valid_until", `\bowner\b`, "locked_by")},
	{name: "field names", changes: rewrites(`my\.(place|token|id)\b`, "my.clock_$1", `\bdeparture\b`, "replicated_")},
	{name: "constants", changes: rewrites(`pause\(200\)`, "pause(RETRY_MS)", `"lock-"`, "PREFIX", `my\.mode == "read"`, "my.mode in SHARED"),
		suffix: "RETRY_MS = 200\nPREFIX = 'lock-'\nSHARED = ('read',)\n"},
	{name: "helper functions", changes: rewrites(`\bpause\(`, "back_off(", `([^.\w])watch\(`, "${1}observe("),
		suffix: "def back_off(ms):\n    for part in [ms]:\n        pause(part)\n"},
	{name: "closures", changes: rewrites(`^def acquire\(my\)`, "def take_lock(my)"),
		suffix: "def acquire(my):\n    def run():\n        return take_lock(my)\n    return [f() for f in [run]][0]\n"},
	{name: "unused counter", changes: rewrites(`^( +)(while .*:) *$`, "${1}tries = 0\n$1$2\n$1    tries += 1")},
	nameAsToken,
	{name: "polling", changes: rewrites(`^( +)wait\((departure|change)\)`, "${1}while wait($2, timeout = 300) == None: pass")},
	{name: "bounded retries", onlyIfCorrect: true, changes: rewrites(`^( +)while not (attempt.*): *\n +pause\(200\) *\n`,
		"${1}for _ in range(400):\n$1    got = $2\n$1    if got:\n$1        break\n$1    pause(200)\n${1}if not got:\n$1    fail('timed out')\n")},
}

// apply returns the restyled text, or "" if the restyling does not fit or has nothing to change.
func (r *restyling) apply(text string) string {
	if r.unless != "" && strings.Contains(text, r.unless) {
		return ""
	}
	styled := text
	for _, c := range r.changes {
		styled = c.from.ReplaceAllString(styled, c.to)
	}
	if styled == text {
		return ""
	}
	if strings.Contains(styled, "observe(") {
		styled += "\nobserve = lambda name: watch(name)"
	}
	return fmt.Sprintf("%s\n%s", styled, r.suffix)
}

// readBase reads the recipe testdata/FILE.star, which may load files from its own directory.
func readBase(t *testing.T, file string) *recipe.Recipe {
	t.Helper()
	dir, name := filepath.Split("testdata/" + file + ".star")
	r, err := recipe.Read(name, func(name string) (string, error) {
		text, err := fs.ReadFile(os.DirFS(dir), name)
		return string(text), err
	})
	if err != nil {
		t.Fatal(err)
	}
	return r
}
