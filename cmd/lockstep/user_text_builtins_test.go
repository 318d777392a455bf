package main

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"lockstep/internal/repotest/tier"
)

// A builtinFamily is the built-ins that some files of package recipe define, and the means to call them.
type builtinFamily struct {
	files   string   // pattern of the files' names
	header  string   // top-level statements of a recipe
	callers []string // statements that call the built-in CALL, each as a function or as a method of some value
}

var builtinFamilies = []builtinFamily{
	{"builtins.go", "", []string{"result = CALL"}},
	{"builtins_zookeeper*.go", "", []string{
		"create(NAME, value = TEXT); create(NAME + '/' + NAME); result = CALL",
		"create(NAME, value = TEXT); t = transaction(); t.CALL; result = t.commit()",
	}},
	{"builtins_redis*.go", `service = "redis"`, []string{
		"STORE; result = CALL",
		"result = subscribe(TEXT).CALL",
		"script = register_script('return {KEYS[1], ARGV[1]}'); result = CALL",
		"STORE; p = pipeline(); p.CALL; result = p.execute()",
	}},
	{"builtins_redis.go", `service = "redis masters"`, []string{"result = CALL"}},
	{"builtins_database.go", "service = 'database'\ntable = 'locks (name TEXT PRIMARY KEY)'", []string{"result = CALL"}},
}

// signaturePattern matches a signature in the tables of package recipe, such as "get(name, stat = …)".
var signaturePattern = regexp.MustCompile(`"(\w+)\(([^"()]*)\)"`)

type signature struct{ name, parameters string }

// signaturesIn reads the tables from the source of package recipe, because they are private and some are built on demand.
func signaturesIn(t *testing.T, pattern string) (all []signature) {
	files, _ := filepath.Glob(filepath.Join("../../internal/recipe", pattern)) // the pattern is valid
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range signaturePattern.FindAllStringSubmatch(string(source), -1) {
			all = append(all, signature{match[1], match[2]})
		}
	}
	if len(all) == 0 {
		t.Fatalf("no signatures in %s", pattern)
	}
	return all
}

// typedArguments holds an argument for each parameter that takes no string. Any other parameter gets TEXT.
var typedArguments = map[string]string{
	"ms": "1000", "seconds": "1", "timeout": "1", "count": "1", "start": "0", "end": "-1", "index": "0", "min": "0", "max": "9",
	"when": "4000000000000", "version": "-1", "amount": "1",
	"names": "[TEXT]", "keys": "[TEXT]", "arguments": "[TEXT]", "args": "[TEXT]", "sets": "[TEXT]", "mapping": "{TEXT: 1}",
	"function": "fail", "source": "watch(NAME)", "name": "NAME", "command": "'GET'",
	"script":    `"return {ARGV[1], [[" + TEXT + "]]}"`,
	"statement": `"INSERT INTO locks VALUES (?) RETURNING name -- " + NAME`,
}

// optionalTexts lists the optional parameters that carry text.
var optionalTexts = []string{"name", "value", "field", "pattern", "keys", "args"}

// argumentLists returns two lists for a signature's parameters. The first should be accepted, so that the request and
// its result carry the text. The second has the text in every place, so that errors quote it.
func argumentLists(parameters string) []string {
	var accepted, everywhere []string
	for parameter := range strings.SplitSeq(parameters, ", ") {
		if parameter == "" {
			continue
		}
		everywhere = append(everywhere, "TEXT")
		name, isOptional := strings.CutSuffix(parameter, " = …")
		argument := cmp.Or(typedArguments[strings.TrimSuffix(name, " …")], "TEXT")
		if !isOptional {
			accepted = append(accepted, argument)
		} else if slices.Contains(optionalTexts, name) {
			accepted = append(accepted, name+" = "+argument)
		}
	}
	return slices.Compact([]string{strings.Join(accepted, ", "), strings.Join(everywhere, ", ")})
}

// redisStore returns a statement that stores the text under the key TEXT, in the type that a command works on.
func redisStore(command string) string {
	for pattern, store := range map[string]string{
		"^h":                      "hset(TEXT, TEXT, TEXT)",
		"^(l|rp|b)":               "rpush(TEXT, TEXT)",
		"^s(add|rem|card|is|mem)": "sadd(TEXT, TEXT)",
		"^z":                      "zadd(TEXT, {TEXT: 1})",
	} {
		if regexp.MustCompile(pattern).MatchString(command) {
			return store
		}
	}
	return "set(TEXT, TEXT)"
}

// callingScenario returns a scenario whose client runs a statement that sets result, and then shows that result.
func callingScenario(header, statement string) string {
	recipe := fmt.Sprintf(`%s
TEXT = %s
NAME = %s
def acquire(my):
    print(TEXT)
    %s
    my.result = result
    print(result)
    return "%%s" %% (result,)
def release(my):
    fail("%%s" %% (my.result,))
`, header, starlarkString(hostile), starlarkString(reordering), statement)
	return "title: T\nchapter: C\ngoal: G\nprocesses: 1\nscript: [start: all, wait: 2s]\nlock: |\n  " + strings.ReplaceAll(recipe, "\n", "\n  ")
}

// undefinedName matches the errors of a call to a built-in through a value that does not have it.
var undefinedName = regexp.MustCompile(`undefined|has no |not available|not supported`)

// checkCall prints a run of a statement, and if everywhere is set, shows it in every other way too. It reports whether the built-in
// that the statement calls exists.
func checkCall(t *testing.T, header, statement string, everywhere bool) (exists bool) {
	t.Helper()
	file := writeTemp(t, "call.yaml", callingScenario(header, statement))
	stdout, stderr := printed(t, "", "run", file, "--detail")
	if undefinedName.MatchString(stderr) {
		return false
	}
	if !everywhere {
		return true
	}
	rec, err := recordFile(t, file)
	if err != nil { // the arguments were refused before the run
		return true
	}
	printed(t, "", "check", file, "--clients", "1")
	if transcript := checkRecording(t, rec); !strings.Contains(transcript, shownStart) {
		t.Errorf("%s: the text is not shown:\n%s%s", statement, stdout, stderr)
	}
	return true
}

// check calls a built-in through the first caller that has it. It reports whether there is one.
func (f builtinFamily) check(t *testing.T, s signature, everywhere bool) (exists bool) {
	for _, caller := range f.callers {
		for _, arguments := range argumentLists(s.parameters) {
			statement := strings.NewReplacer("CALL", s.name+"("+arguments+")", "STORE", redisStore(s.name)).Replace(caller)
			exists = checkCall(t, f.header, statement, everywhere) || exists
		}
		if exists {
			return true
		}
	}
	return false
}

// hardestBuiltins carry the text in the most places: in names, data, results and the code that a server runs.
var hardestBuiltins = []string{"create", "eval", "sql"}

// The run of every built-in is printed. Those of the hardest and of a sample are shown everywhere.
func TestTextThroughEveryBuiltin(t *testing.T) {
	tier.Slow(t)
	called := map[signature]bool{}
	for _, family := range builtinFamilies {
		signatures := signaturesIn(t, family.files)
		sample := tier.Sample(t, 2, signatures, family.header)
		for _, s := range signatures {
			everywhere := slices.Contains(hardestBuiltins, s.name) || slices.Contains(sample, s)
			t.Run(s.name, func(t *testing.T) { called[s] = family.check(t, s, everywhere) || called[s] })
		}
	}
	for _, s := range signaturesIn(t, "builtins*.go") {
		if !called[s] {
			t.Errorf("nothing calls %s(%s); add a caller to builtinFamilies", s.name, s.parameters)
		}
	}
}

func TestTextThroughEveryStarlarkFunction(t *testing.T) {
	tier.Slow(t)
	names := slices.Sorted(maps.Keys(starlark.Universe))
	sample := append(tier.Sample(t, 2, names, "functions"), "fail")
	for _, name := range names {
		if _, isFunction := starlark.Universe[name].(starlark.Callable); isFunction {
			t.Run(name, func(t *testing.T) {
				checkCall(t, "", "result = "+name+"(TEXT)", slices.Contains(sample, name))
				checkCall(t, "", "result = "+name+"(TEXT, TEXT)", slices.Contains(sample, name))
			})
		}
	}
}
