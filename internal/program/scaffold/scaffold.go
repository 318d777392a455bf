// Package scaffold writes the adapter and the example of "lockstep new --for", and the commands that build them.
package scaffold

import (
	"embed"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"slices"
	"strings"

	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/mistake"
)

// templates has a directory for each language, and the files that replace the example under blank. The suffix .txt
// hides a file from the go command.
//
//go:embed templates
var templates embed.FS

// Languages lists the languages that have a scaffold.
var Languages = []string{"java", "python", "go"}

// A Scaffold is an adapter and an example lock.
type Scaffold struct {
	Files   map[string]string // contents by path
	Main    string            // the file that the user edits
	Command []string          // command to check

	// Build returns the commands that compile the files, if any, written for a shell.
	Build func(cmdline.Shell) []string
}

// New returns the scaffold for a language. It is adapted to the current directory and the installed libraries.
func New(language string) (*Scaffold, error) {
	s := &Scaffold{Files: map[string]string{}, Build: func(cmdline.Shell) []string { return nil }}
	if !slices.Contains(Languages, language) {
		return nil, fmt.Errorf("expected %s", mistake.Either(Languages))
	}
	if err := s.addFiles("templates/" + language); err != nil {
		return nil, err
	}
	switch language {
	case "java":
		s.Main = "LockCheck.java"
		_, noPOM := os.Stat("pom.xml")
		switch {
		case noPOM != nil:
			s.useJavac()
		case cmdline.Current().OnWindows():
			s.useMavenOnWindows()
		default:
			s.useMaven()
		}
	case "python":
		s.Main = "lock_check.py"
		s.Command = []string{Python(), s.Main}
	case "go":
		s.Main = "lockcheck/main.go"
		s.Command = []string{"go", "run", "./lockcheck"}
		module, _ := exec.Command("go", "env", "GOMOD").Output() // without Go, there is no module
		if strings.HasSuffix(strings.TrimSpace(string(module)), "go.mod") {
			delete(s.Files, "go.mod")
			delete(s.Files, "go.sum")
		}
	}
	return s, nil
}

// NewBlank is like [New], but the lock's acquire and release are empty.
func NewBlank(language string) (*Scaffold, error) {
	s, err := New(language)
	if err != nil {
		return nil, err
	}
	delete(s.Files, "ExampleLock.java")
	delete(s.Files, "lockcheck/example.go")
	return s, s.addFiles("templates/blank/" + language)
}

func (s *Scaffold) addFiles(root string) error {
	return fs.WalkDir(templates, root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := templates.ReadFile(path)
		s.Files[strings.TrimSuffix(strings.TrimPrefix(path, root+"/"), ".txt")] = string(text)
		return err
	})
}

// Python returns an interpreter that has kazoo, if there is one, and otherwise the system's usual interpreter.
func Python() string {
	names := []string{"python3", "/usr/bin/python3"}
	if cmdline.Current().OnWindows() {
		// Without the Store's edition, python3 only opens the Store. So may python, if the launcher py is installed.
		names = []string{"python", "python3"}
		if _, err := exec.LookPath("py"); err == nil {
			names = []string{"py", "python", "python3"}
		}
	}
	for _, name := range names {
		if exec.Command(name, "-c", "import kazoo").Run() == nil {
			return name
		}
	}
	return names[0]
}
