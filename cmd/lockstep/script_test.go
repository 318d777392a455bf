package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"lockstep/realzk/realtest"
)

func TestMain(m *testing.M) {
	testscript.Main(inEnglish{m}, map[string]func(){"lockstep": func() { os.Exit(Main()) }})
}

// inEnglish runs the tests, and the programs that they start, independently of the developer's locale.
type inEnglish struct{ *testing.M }

func (m inEnglish) Run() int {
	os.Setenv("LC_ALL", "C.UTF-8")
	return m.M.Run()
}

// The scripts in testdata use the program as a person does, a topic a file.
func TestScripts(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir:   "testdata/script",
		Setup: func(env *testscript.Env) error { env.Setenv("ESCAPE", "\x1b[31m"); return nil }, // no script can write one
	})
}

// Programs of kazoo, the client for Python, and tests of its own run beside a ZooKeeper for tests.
func TestKazoo(t *testing.T) {
	lacks := func(python string) error { return exec.Command(python, "-c", "import kazoo.tests, pytest, mock").Run() }
	python := "python3"
	if lacks(python) != nil {
		python = "/usr/bin/python3" // Debian's, where another one comes first
	}
	realtest.Need(t, "kazoo with its tests", lacks(python))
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
