package cmdline

import (
	"os"
	"strings"
	"sync"
	"sync/atomic"
)

// A Shell is a syntax for command lines.
type Shell int

const (
	POSIX Shell = iota
	Cmd
	PowerShell        // version 7.3 or later
	WindowsPowerShell // version 5.1, which comes with Windows
)

// String returns the name by which users know the shell.
func (s Shell) String() string {
	return [...]string{POSIX: "sh", Cmd: "cmd.exe", PowerShell: "PowerShell", WindowsPowerShell: "PowerShell"}[s]
}

// OnWindows reports whether s is one of the shells of Windows.
func (s Shell) OnWindows() bool { return s != POSIX }

// Peers returns the shells of the system that has s, including s.
func (s Shell) Peers() []Shell {
	switch s {
	case POSIX:
		return []Shell{POSIX}
	case Cmd:
		return []Shell{Cmd, WindowsPowerShell}
	}
	return []Shell{Cmd, s}
}

var (
	detected = sync.OnceValue(detect)
	override atomic.Pointer[Shell]
)

// Current returns the shell in which the user most likely runs commands.
func Current() Shell {
	if s := override.Load(); s != nil {
		return *s
	}
	return detected()
}

// Use makes [Current] return s in the whole process, and returns a function that undoes this. It lets a test see the
// text of another system. Such a test must not be parallel.
func Use(s Shell) (restore func()) {
	previous := override.Swap(&s)
	return func() { override.Store(previous) }
}

// DisplayPath returns a file's path for a message. On Windows, it is the full path, because few programs expand "~".
func (s Shell) DisplayPath(file string) string {
	if s.OnWindows() {
		return file
	}
	if home, err := os.UserHomeDir(); err == nil {
		if relative, ok := strings.CutPrefix(file, home+"/"); ok {
			file = "~/" + relative
		}
	}
	return strings.ReplaceAll(file, " ", `\ `)
}
