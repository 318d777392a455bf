package program

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/program/scaffold"
	"lockstep/internal/repotest/tier"
)

// This file builds the programs that the tests check. Each is compiled once.

// buildRoot holds a directory for each compiled program.
var buildRoot string

// memo holds a function for each key of [once].
var memo sync.Map

// once returns the results of the first f that is given for a key.
func once[T any](key string, f func() (T, error)) (T, error) {
	first, _ := memo.LoadOrStore(key, sync.OnceValues(f))
	return first.(func() (T, error))()
}

// newScaffold returns a copy of the scaffold of a language.
func newScaffold(t testing.TB, language string) scaffold.Scaffold {
	t.Helper()
	shared, err := once("scaffold "+language, func() (*scaffold.Scaffold, error) { return scaffold.New(language) })
	if err != nil {
		t.Fatal(err)
	}
	s := *shared
	s.Files = maps.Clone(s.Files)
	return s
}

// build compiles the scaffold of a language. If subjects is set, the locks in testdata replace the example. It returns the
// command, without the name of the Java class or Python file. Only for Python does dir belong to the test.
func build(t testing.TB, language string, subjects bool) (command []string, dir string) {
	t.Helper()
	return buildFiles(t, language, newScaffold(t, language).Files, subjects)
}

// buildFiles is like build, but takes the files of the scaffold.
func buildFiles(t testing.TB, language string, files map[string]string, subjects bool) (command []string, dir string) {
	t.Helper()
	if subjects {
		files = withSubjects(t, language, files)
	}
	switch language {
	case "python":
		python := needPython(t)
		dir = t.TempDir()
		if _, err := writeSources(dir, files); err != nil {
			t.Fatal(err)
		}
		return []string{python}, dir
	case "java":
		libraries := needJava(t)
		dir = compile(t, files, func(dir string) []string {
			return []string{"javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-proc:none", "-cp", libraries, "-d", dir}
		})
		return []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", dir + ":" + libraries}, dir
	}
	dir = compile(t, files, func(dir string) []string {
		return []string{"go", "build", "-ldflags=-s", "-o", filepath.Join(dir, "lock")}
	})
	return []string{filepath.Join(dir, "lock")}, dir
}

// withSubjects returns the adapter among files, and the locks in testdata that it can serve.
func withSubjects(t testing.TB, language string, files map[string]string) map[string]string {
	t.Helper()
	sources := map[string]string{}
	answersHolds := false // the adapters of the first releases lack that call
	for name, text := range files {
		if isAdapterFile(name) {
			sources[name] = text
			answersHolds = strings.Contains(text, `"holds"`)
		}
	}
	names, _ := filepath.Glob("testdata/" + language + "/*")
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if answersHolds || !strings.Contains(string(text), ".holds") {
			sources[name] = string(text)
		}
	}
	return sources
}

func isAdapterFile(name string) bool {
	return strings.HasPrefix(strings.ToLower(filepath.Base(name)), "lockstep.")
}

// needPython returns an interpreter that has kazoo.
func needPython(t testing.TB) string {
	t.Helper()
	python := newScaffold(t, "python").Command[0]
	_, err := once("kazoo", exec.Command(python, "-c", "import kazoo").Output)
	tier.Need(t, "kazoo", err)
	return python
}

// needJava returns the class path of ZooKeeper and Curator.
func needJava(t testing.TB) (libraries string) {
	t.Helper()
	libraries = scaffold.JavaLibraries()
	for _, name := range []string{"curator-client", "curator-framework", "curator-recipes", "guava"} {
		jar := "/usr/share/java/" + name + ".jar"
		_, err := os.Stat(jar)
		tier.Need(t, "Curator", err)
		libraries += ":" + jar
	}
	_, err := exec.LookPath("javac")
	tier.Need(t, "a JDK", err)
	return libraries
}

// compile returns a directory that has the files, and the output of a compiler. The function compiler returns the command
// for a directory, without the sources.
func compile(t testing.TB, files map[string]string, compiler func(dir string) []string) string {
	t.Helper()
	dir, err := once(fmt.Sprint(slices.Sorted(maps.Values(files))), func() (string, error) {
		dir, err := os.MkdirTemp(buildRoot, "")
		if err != nil {
			return "", err
		}
		sources, err := writeSources(dir, files)
		if err != nil {
			return "", err
		}
		command := append(compiler(dir), sources...)
		if out, err := exec.Command(command[0], command[1:]...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("%w\n%s", err, out)
		}
		return dir, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// writeSources writes files to dir under their base names, and returns their paths.
func writeSources(dir string, files map[string]string) (paths []string, err error) {
	for name, text := range files {
		path := filepath.Join(dir, filepath.Base(name))
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			return nil, err
		}
		paths = append(paths, path)
	}
	return paths, nil
}
