package scenarios

import (
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/textfile"
	"lockstep/lock"
	"lockstep/mistake"
)

//go:embed lessons/*.yaml
var lessons embed.FS

// order is the order in which lessons are taught.
var order = []string{"herd", "queue", "children", "crash-persistent", "crash-ephemeral", "session-expiry", "silent-partition", "former-session", "gc-pause",
	"failure-detector", "discovery", "missed-change", "election", "barrier", "kinds", "write",
	"predecessor-died", "gone-before-watch", "sorted-by-name", "foreign-child", "given-up", "article", "second-try", "all-standby", "controller-epoch", "reentrant", "read-write", "read-write-deadlock", "downgrade", "semaphore", "two-locks", "multi-lock", "leader-failover", "minority", "stale-read", "redis-lock", "redis-delete", "redis-expire", "watchdog", "missed-unlock", "redisson-twice",
	"redis-read-write", "redis-semaphore", "redis-stale-lock",
	"redis-failover", "redlock", "redlock-error", "redlock-slow", "redlock-restart", "redlock-clock", "redlock-pause", "table", "table-connection",
	"failover"}

// Names lists the embedded lessons in the order in which they are taught.
func Names() []string { return slices.Clone(order) }

// Name is what the scenario is called: its file's name without ".yaml".
func (s *Scenario) Name() string { return textfile.TrimExt(filepath.Base(s.File), ".yaml") }

// Lesson is the name of an embedded lesson, "" for any other scenario.
func (s *Scenario) Lesson() string {
	if !s.lesson {
		return ""
	}
	return s.Name()
}

// Lesson reads an embedded lesson.
func Lesson(name string) (*Scenario, error) {
	file := path.Join("lessons", name+".yaml")
	src, err := lessons.ReadFile(file)
	if err != nil {
		if word := meant(name); word != "" {
			return nil, fmt.Errorf("unknown lesson %q%s", name, mistake.DidYouMean(word))
		}
		return nil, fmt.Errorf(`unknown lesson %q; run "lockstep list" to see the lessons, or give a path such as ./mine.yaml`, name)
	}
	s, err := outline(file, src, newScripts("", nil)).scenario() // tests check the rest
	if err == nil {
		s.lesson = true
	}
	return s, err
}

// meant guesses what somebody wanted who named a lesson that does not exist: a file that is there,
// or a lesson with nearly that name; "" if there is none.
func meant(name string) string {
	for _, file := range []string{"./" + name, name + ".yaml", name + ".yml", name + ".star"} {
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			return file
		}
	}
	return mistake.Nearest(name, order)
}

// Find reads an embedded lesson by its name, or a file of the user's by its path.
func Find(nameOrFile string) (*Scenario, error) {
	if IsPath(nameOrFile) {
		return readFile(nameOrFile)
	}
	return Lesson(nameOrFile)
}

// IsPath tells the path of a file from the name of a lesson: it contains a separator, or ends in .yaml, .yml or .star.
func IsPath(nameOrFile string) bool {
	return strings.ContainsAny(nameOrFile, "/"+string(filepath.Separator)) ||
		textfile.HasExt(nameOrFile, ".yaml", ".yml") || lock.IsScript(nameOrFile)
}

// Read reads a scenario from wherever it comes. The name stands for its file's.
func Read(name string, r io.Reader) (*Scenario, error) {
	src, err := io.ReadAll(io.LimitReader(r, mostBytes+1)) // one more is too many, which Parse says
	if err != nil {
		return nil, err
	}
	return parse(name, src, beside(name))
}

func readFile(file string) (*Scenario, error) {
	if lock.IsScript(file) {
		return readScript(file)
	}
	f, err := OpenFile(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return Read(file, f)
}

// OpenFile opens a file of the user's.
func OpenFile(file string) (*os.File, error) {
	// What it is has to be known before it is opened: opening a pipe may wait for ever.
	info, err := os.Stat(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: no such file", file)
	}
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is %s; expected a file, or - for standard input", file, irregular(info.Mode()))
	}
	return os.Open(file)
}

// irregular says what is no regular file.
func irregular(mode fs.FileMode) string {
	switch {
	case mode.IsDir():
		return "a directory"
	case mode&fs.ModeNamedPipe != 0:
		return "a pipe"
	case mode&fs.ModeSocket != 0:
		return "a socket"
	case mode&fs.ModeDevice != 0:
		return "a device"
	}
	return "not a regular file"
}

// Titled returns a lesson's text for display: translated, and with the names of lessons replaced by their titles.
func Titled(text string) string { return titles().Replace(i18n.Markdown(text)) }

var titles = i18n.Cached(func() *strings.Replacer {
	var pairs []string
	for _, name := range order {
		if s, err := Lesson(name); err == nil {
			pairs = append(pairs, "`"+name+"`", i18n.Quoted(i18n.Text(s.Title)))
		}
	}
	return strings.NewReplacer(pairs...)
})
