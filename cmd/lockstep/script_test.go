package main

import (
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws/realruns"
)

func TestMain(m *testing.M) {
	testscript.Main(englishLocale{m}, map[string]func(){
		"lockstep":      func() { os.Exit(withBallast(func() int { return realruns.Check(Main) })) },
		"careless-lock": carelessLock,
		"watch-catalog": watchCatalog,
	})
}

// englishLocale runs the tests, and the programs that they start, independently of the developer's locale.
type englishLocale struct{ *testing.M }

func (m englishLocale) Run() int {
	os.Setenv("LC_ALL", "C.UTF-8")
	debug.SetGCPercent(400) // the tests run the command without its ballast
	status := realruns.Check(m.M.Run)
	if err := stopSharedZooKeeper(); err != nil {
		log.Print(err)
		return 1
	}
	return status
}

// TestScripts runs the command-line scripts in testdata/script, each of which covers one topic.
func TestScripts(t *testing.T) {
	scripts, _ := filepath.Glob("testdata/script/*.txtar")
	if tier.IsQuick(t) {
		scripts = []string{"testdata/script/errors.txtar", "testdata/script/run.txtar"}
	}
	testscript.Run(t, testscript.Params{
		Files: scripts,
		Setup: func(env *testscript.Env) error { env.Setenv("ESCAPE", "\x1b[31m"); return nil }, // scripts cannot contain an escape character
	})
}

// TestServePassesKazooTests runs programs that use the Python client kazoo, and kazoo's own tests, against lockstep serve.
func TestServePassesKazooTests(t *testing.T) {
	tier.Need(t, "kazoo with its tests", nil) // before starting Python
	tryImport := func(python string) error { return exec.Command(python, "-c", "import kazoo.tests, pytest, mock").Run() }
	python := "python3"
	if tryImport(python) != nil {
		python = "/usr/bin/python3" // Debian's Python, in case another is first on the PATH
	}
	tier.Need(t, "kazoo with its tests", tryImport(python))
	suite, err := filepath.Abs("testdata/kazoosuite.py")
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Dir: "testdata/kazoo",
		Setup: func(env *testscript.Env) error {
			env.Setenv("PYTHON", python)
			env.Setenv("SUITE", suite)
			return nil
		},
	})
}
