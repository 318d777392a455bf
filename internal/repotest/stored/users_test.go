package stored

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

// The files in testdata/users are recipes and scenarios in styles unlike the lessons. For each release, users-COMMIT.json
// holds what its `run FILE --format json` printed, without prose. users-4b9bc64.zip holds the traces that it saved.
const usersDir = "testdata/users"

func loadUserResults(t *testing.T, commit string) (b baseline) {
	if err := json.Unmarshal(must(os.ReadFile(usersDir+"-"+commit+".json"))(t), &b); err != nil {
		t.Fatal(err)
	}
	return b
}

func recordFile(t *testing.T, file string) *scenarios.Recording {
	t.Helper()
	plan := must(must(scenarios.Find(file))(t).Bind(nil))(t)
	return must(scenarios.Record(t.Context(), plan, 0, nil, nil))(t)
}

func TestUserFilesHaveResults(t *testing.T) {
	first, second := loadUserResults(t, "4b9bc64"), loadUserResults(t, "a381434")
	for _, entry := range must(os.ReadDir(usersDir))(t) {
		name := entry.Name()
		if filepath.Ext(name) == ".yaml" && first[name] == nil || (first[name] == nil) != (second[name] == nil) {
			t.Errorf("%s lacks the result of a release", name)
		}
	}
}

// A file gives the latest release's result. If the first release had other holders, the run warns about the dialect.
func TestUserFiles(t *testing.T) {
	tier.Slow(t)
	first, latest := loadUserResults(t, "4b9bc64"), loadUserResults(t, "a381434")
	for _, name := range slices.Sorted(maps.Keys(latest)) {
		t.Run(name, func(t *testing.T) {
			r := recordFile(t, filepath.Join(usersDir, name))
			got := stableFields(t, r)
			latest.check(t, name, got)
			if r.Plan.Recipe.On != recipe.Database {
				first.check(t, name, got)
			}
			same := func(key string) bool { return reflect.DeepEqual(first[name][key], got[key]) }
			warning := r.Plan.DialectWarning(t.Context(), 0, r.Result)
			if changed := !same("acquired") || !same("max_holders"); changed != strings.Contains(warning, `dialect = "sqlite"`) {
				t.Errorf("holders changed: %v, but the warning is %q", changed, warning)
			}
		})
	}
}

func TestUserFilesWithSQLite(t *testing.T) {
	first, dir := loadUserResults(t, "4b9bc64"), t.TempDir()
	for _, file := range must(filepath.Glob(usersDir + "/sql-*"))(t) {
		text := string(must(os.ReadFile(file))(t))
		if filepath.Ext(file) == ".star" {
			text = strings.ReplaceAll(text, "dialect", "flavor") + "dialect = \"sqlite\"\n"
		}
		text = strings.Replace(text, "lock: |\n", "lock: |\n  dialect = 'sqlite'\n", 1)
		text = strings.Replace(text, "lock: table-connection\n", "lock: |\n  "+
			strings.ReplaceAll(must(recipe.Library("table-connection.star"))(t), "\n", "\n  ")+"dialect = 'sqlite'\n", 1)
		writeFile(t, filepath.Join(dir, filepath.Base(file)), []byte(text))
	}
	for _, name := range slices.Sorted(maps.Keys(first)) {
		if strings.HasPrefix(name, "sql-") {
			t.Run(name, func(t *testing.T) {
				r := recordFile(t, filepath.Join(dir, name))
				first.check(t, name, stableFields(t, r))
				if warning := r.Plan.DialectWarning(t.Context(), 0, nil); warning != "" {
					t.Errorf("a recipe with a dialect got the warning %q", warning)
				}
			})
		}
	}
}

// A trace of the first release can be branched, and keeps its SQL dialect in every form in which it can be passed on.
func TestLegacyTracesKeepSQLDialect(t *testing.T) {
	tier.Slow(t)
	for dir, count := range map[fs.FS]int{os.DirFS("testdata/branchable"): 3, openArchive(t, "users-4b9bc64"): len(loadUserResults(t, "4b9bc64"))} {
		forEachTrace(t, dir, count, func(t *testing.T, name string, r *scenarios.Recording) {
			checkSameBehavior := func(form string, got *scenarios.Recording) {
				t.Helper()
				if at, differ := trace.BehaviorDifference(got.Trace, r.Trace); differ {
					t.Errorf("the %s differs at event %d", form, at)
				}
			}
			steps := r.Steps()
			faults := must(r.OptionsAt(t.Context(), steps[len(steps)/2].End))(t).Faults()
			branch := must(r.Branch(t.Context(), faults[0].Move, nil))(t)
			if at, _ := trace.BehaviorDifference(branch.Trace, r.Trace); at != branch.Moves[len(branch.Moves)-1].At {
				t.Errorf("the branch differs at event %d, but its moves are %v", at, branch.Moves)
			}

			linked, _, err := scenarios.OpenLink(t.Context(), must(r.Link(0))(t), nil)
			if err != nil {
				t.Fatal(err)
			}
			checkSameBehavior("link", linked)

			var file strings.Builder
			if err := r.SaveTrace(&file); err != nil {
				t.Fatal(err)
			}
			saved := must(scenarios.OpenTrace(strings.NewReader(file.String())))(t)
			checkSameBehavior("saved trace", must(scenarios.Record(t.Context(), saved.Plan, saved.Seed, saved.Moves, nil))(t))

			file.Reset()
			if err := r.Save(&file); name == "sql-own-dialect.yaml.trace" || name == "sql-savepoint.star.trace" {
				if err == nil || !strings.Contains(err.Error(), "variable of that name") {
					t.Errorf("got %v, want an error about the recipe's own dialect", err)
				}
			} else if err != nil {
				t.Fatal(err)
			} else {
				plan := must(must(scenarios.Parse("saved.yaml", []byte(file.String())))(t).Bind(nil))(t)
				checkSameBehavior("saved scenario", must(scenarios.Record(t.Context(), plan, 0, nil, nil))(t))
			}
		})
	}
}

func TestSavedCounterexamplesHaveNoWarnings(t *testing.T) {
	for _, name := range []string{"check-saved.yaml", "check-saved-database.yaml"} {
		r := recordFile(t, "testdata/released/"+name)
		if warnings := r.Plan.Warnings(); len(warnings) > 0 || !r.Result.OK() {
			t.Errorf("%s: warnings %v, expectations %v", name, warnings, r.Result.Expectations)
		}
	}
}
