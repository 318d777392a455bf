package cmdline

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Invocation returns the command with which the user can run this program in the directory dir, or anywhere if dir is "".
func (s Shell) Invocation(dir string) string {
	self, err := os.Executable()
	switch {
	case err != nil:
		return "lockstep"
	case strings.Contains(self, "go-build"): // "go run" builds into a temporary directory
		return "go run ./cmd/lockstep"
	case !s.OnWindows(), isOnPath(self):
		return "lockstep"
	case isSameFile(filepath.Dir(self), dir):
		return s.Program(`.\` + filepath.Base(self)) // PowerShell does not search the current directory
	}
	return s.Program(self) // on Windows, users unpack the program anywhere and double-click it
}

// Program returns the start of a command that runs the program at path.
func (s Shell) Program(path string) string {
	quoted := s.Quote(path)
	switch {
	case quoted == path, s == POSIX:
		return quoted
	case s != Cmd:
		return "& " + quoted // without the call operator, a quoted word is only a string
	}
	return `"` + path + `"` // cmd.exe itself must see these quotes, so they cannot be escaped
}

// isOnPath reports whether the command "lockstep" runs the program at path.
func isOnPath(path string) bool {
	found, err := exec.LookPath("lockstep")
	return err == nil && isSameFile(found, path)
}

func isSameFile(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil {
		return false
	}
	second, err := os.Stat(b)
	return err == nil && os.SameFile(first, second)
}

// Runnable adapts a command that starts with "lockstep" to the way in which this program was started. It is for a screen,
// whose user may never have typed the program's name.
func (s Shell) Runnable(command string) string {
	program := s.Invocation("")
	if self, err := os.Executable(); program == "lockstep" && err == nil && !isOnPath(self) {
		program = s.Program(self)
	}
	return program + strings.TrimPrefix(command, "lockstep")
}
