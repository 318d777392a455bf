package scenarios

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const (
	// customLock loads functions from a neighboring file and from a built-in recipe.
	customLock = `"""My lock."""

load("helper.star", "mine")
load("queue.star", "wait_for_turn")

def acquire(my):
    my.place = mine(my)
    return wait_for_turn(my)

def release(my):
    delete(my.place)
`
	customHelper = `def mine(my):
    return create("lock-", EPHEMERAL_SEQUENTIAL)
`
	scenarioPrefix = "title: Mine\nchapter: Mine\ngoal: Mine\nprocesses: 2\njob: {hold: 1s}\nscript:\n  - start: all\n  - until: ended\nlock: "
)

// chdirWithFiles creates the files in a temporary directory and makes it the working directory for the test.
func chdirWithFiles(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		os.MkdirAll(filepath.Dir(name), 0o755)
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func findPlan(t *testing.T, file string) *Plan {
	t.Helper()
	s, err := Find(file)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// A recipe can be a file next to the scenario, inline source, or a file without a scenario. A saved run embeds it in
// every case.
func TestCustomRecipe(t *testing.T) {
	block := strings.ReplaceAll("|\n"+customLock, "\n", "\n  ")
	chdirWithFiles(t, map[string]string{"locks/my.star": customLock, "locks/helper.star": customHelper,
		"locks/file.yaml": scenarioPrefix + "my.star\n", "locks/block.yaml": scenarioPrefix + block + "\n"})
	runs := map[string]*Recording{}
	for _, file := range []string{"locks/my.star", "locks/file.yaml", "locks/block.yaml"} {
		run := mustRecord(t, findPlan(t, file))
		if !slices.Equal(run.Result.Acquired, []string{"c1", "c2", "c3"}[:len(run.Plan.Processes)]) || run.Plan.Recipe.Title != "My lock" {
			t.Errorf("%s: %v, %+v", file, run.Plan.Recipe.Title, run.Result.Acquired)
		}
		runs[file] = mustBranch(t, run, FaultAt(10, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}))
	}
	os.RemoveAll("locks")
	for file, run := range runs {
		opened := saveAndOpen(t, run)
		if err := opened.CheckEditable(); err != nil {
			t.Errorf("%s: %v", file, err)
		}
		var saved bytes.Buffer
		if err := run.Save(&saved); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		s, err := Parse("branch.yaml", saved.Bytes())
		if err != nil {
			t.Fatalf("%s: %v\n%s", file, err, saved.String())
		}
		p, _ := s.Bind(nil)
		again := mustRecord(t, p)
		if at, differ := trace.Difference(again.Trace, run.Trace); differ {
			t.Errorf("%s: the saved scenario diverges at event %d\n%s", file, at, saved.String())
		}
		if file != "locks/block.yaml" && !slices.Equal(again.Trace.Head().SourcePositions, run.Trace.Head().SourcePositions) {
			t.Errorf("%s: the clients' source positions differ", file)
		}
	}
}

// An error in a recipe is reported at its position, whether in its own file or inline in the scenario.
func TestRecipeErrorPositions(t *testing.T) {
	files := map[string]string{
		"block.yaml":  scenarioPrefix + "|\n\n  def acquire(my):\n      creat(\"mine\", EPHEMERAL)\n  def release(my):\n      pass\n",
		"my.star":     "def acquire(my):\n    creat(\"mine\", EPHEMERAL)\ndef release(my):\n    pass\n",
		"file.yaml":   scenarioPrefix + "my.star\n",
		"other.yaml":  scenarioPrefix + "your.star\n",
		"up.yaml":     scenarioPrefix + "../my.star\n",
		"carries.yml": "scripts: {my: x}\n" + scenarioPrefix + "queue\n",
	}
	chdirWithFiles(t, files)
	for file, want := range map[string]string{
		"block.yaml":  "block.yaml:12:7: undefined: creat (did you mean create?)\n        creat(\"mine\", EPHEMERAL)\n        ^",
		"file.yaml":   "my.star:2:5: undefined: creat (did you mean create?)\n      creat(\"mine\", EPHEMERAL)\n      ^",
		"other.yaml":  "other.yaml:9:7: cannot open recipe \"your.star\": no such file\n  lock: your.star\n        ^",
		"up.yaml":     "up.yaml:9:7: cannot open recipe \"../my.star\": \"..\" and absolute paths are not allowed; put the recipe in the scenario's directory or a subdirectory\n  lock: ../my.star\n        ^",
		"carries.yml": "carries.yml:1:11: invalid recipe file name \"my\"; expected a name such as \"my.star\"\n  scripts: {my: x}\n            ^",
	} {
		if _, err := Find(file); err == nil || err.Error() != want {
			t.Errorf("%s\n got %v\nwant %s", file, err, want)
		}
	}
}

// The recipe in docs/recipes.md works, makes as many requests as the queue lock, and fails in the documented ways.
func TestDocsRecipeExample(t *testing.T) {
	docs, err := os.ReadFile("../docs/recipes.md")
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(docs), "```python\n")
	example, _, _ := strings.Cut(after, "```")
	chdirWithFiles(t, map[string]string{"mine.star": example, "misspelt/mine.star": strings.Replace(example, "create", "creat", 1),
		"wrong/mine.star": strings.Replace(example, "            wait(before)\n", "            wait(before)\n            return \"it was told\"\n", 1)})
	if total := mustRecord(t, findPlan(t, "mine.star")).Result.Requests["total"]; total != 5*3-2 {
		t.Errorf("got %d requests for three clients, want 13", total)
	}
	if _, err := Find("misspelt/mine.star"); err == nil || !strings.Contains(string(docs), "    "+strings.ReplaceAll(err.Error(), "\n", "\n    ")) {
		t.Errorf("the manual does not show\n%v", err)
	}
	crash := strings.Replace(scenarioPrefix, "processes: 2\njob: {hold: 1s}\nscript:\n  - start: all\n",
		"processes: 3\njob: {hold: 20s}\nscript:\n  - start: all\n  - until: settled\n  - crash: c2\n", 1)
	os.WriteFile("wrong/crash.yaml", []byte(crash+"mine.star\n"), 0o644)
	run := mustRecord(t, findPlan(t, "wrong/crash.yaml"))
	if run.Result.MaxHolders != 2 {
		t.Errorf("faulty recipe: got %d concurrent holders, want 2", run.Result.MaxHolders)
	}
}

// The title of a bare recipe goes into a generated scenario, which may not contain control characters.
func TestRecipeTitleWithControlCharacterRuns(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mine.star")
	code := "\"\"\"A \\x1b[2J title\"\"\"\ndef acquire(my): create(\"a\", EPHEMERAL)\ndef release(my): delete(\"a\")\n"
	if err := os.WriteFile(file, []byte(code), 0o666); err != nil {
		t.Fatal(err)
	}
	if s, err := Find(file); err != nil || s.Title != `A \x1b[2J title` {
		t.Errorf("got %+v, %v", s, err)
	}
}

// ForLock does not try the bounds of the default scenario's parameters, so this test does.
func TestDefaultScenarioIsValidAtItsBounds(t *testing.T) {
	for _, name := range recipe.Names() {
		recipe, _ := recipe.Find(name)
		if _, err := parse(name, defaultScenarioSource(recipe, name), newRecipeFiles("", nil)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
