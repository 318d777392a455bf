package scenarios

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"lockstep/internal/service"
	"lockstep/internal/textfile"
	"lockstep/lock"
)

// scripts are the files with recipes that a scenario can name: those that it carries, then those beside it, then those
// that come with the program. Each is read once, so that a scenario stays what it was, and can be saved with all of it.
type scripts struct {
	dir string // "" if there are no files beside the scenario

	mu    sync.Mutex
	texts map[string]string
	files map[string]string // where those are that are the user's
}

func newScripts(dir string, carried map[string]string) *scripts {
	s := &scripts{dir: dir, texts: map[string]string{}, files: map[string]string{}}
	maps.Copy(s.texts, carried)
	return s
}

// with is the same with one that is read from a file of the user's. The user's others are read anew, too.
func (s *scripts) with(name, file string) *scripts {
	carried := s.all()
	s.mu.Lock()
	defer s.mu.Unlock()
	for own := range s.files {
		delete(carried, own)
	}
	delete(carried, name)
	next := newScripts(s.dir, carried)
	next.files[name] = file
	return next
}

// path is where a script of the user's is; "" if it is not the user's.
func (s *scripts) path(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.files[name]
}

// beside are those that a scenario's file can name.
func beside(file string) *scripts { return newScripts(filepath.Dir(file), nil) }

// open is a [lock.Open].
func (s *scripts) open(name string) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if text, ok := s.texts[name]; ok {
		return text, nil
	}
	text, err := s.find(name)
	if err == nil {
		s.texts[name] = text
	}
	return text, err
}

var errNoScript = errors.New("no such file")

func (s *scripts) find(name string) (string, error) {
	// A scenario from someone else must not read arbitrary files.
	switch {
	case !filepath.IsLocal(name):
		return "", errors.New(`".." and absolute paths are not allowed; put the recipe in the scenario's directory or a subdirectory`)
	case !lock.IsScript(name):
		return "", errors.New("the name of a recipe file must end in .star")
	}
	if file := s.files[name]; file != "" {
		return readText(file)
	}
	if s.dir != "" {
		file := filepath.Join(s.dir, name)
		// An unreadable file is an error, not a reason to use the built-in recipe of the same name.
		if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
			s.files[name] = file
			return readText(file)
		}
	}
	if text, err := lock.Library(name); err == nil {
		return text, nil
	}
	return "", errNoScript
}

func readText(file string) (string, error) {
	f, err := OpenFile(file)
	if err != nil {
		return "", err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, mostBytes))
	return textfile.Decode(string(text)), err
}

// all are those that have been read.
func (s *scripts) all() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.texts)
}

// lock reads which recipe the scenario is about: one that comes with the program, a file, or the text itself.
func (b *binder) lock(n *node) {
	if n.kind == scalar && strings.Contains(n.text, "\n") {
		b.recipe(n, func() (*lock.Recipe, error) { return lock.Parse(b.source.script(n), b.scripts.open) })
		b.plan.Lock = n.text
		return
	}
	word, ok := b.word(n)
	if !ok {
		return
	}
	b.plan.Lock = word
	name, values, other := strings.Cut(word, "?")
	if r, ok := lock.Find(name); ok && !other {
		b.plan.Recipe = r
	} else if ok {
		b.recipe(n, func() (*lock.Recipe, error) { return lock.Read(r.Sources[0].File+"?"+values, lock.Library) })
	} else if lock.IsScript(name) {
		b.recipe(n, func() (*lock.Recipe, error) { return lock.Read(word, b.scripts.open) })
	} else {
		b.unknown(n, "lock", word, lock.Names())
	}
}

// recipe takes over a recipe that is read, or what is wrong with it.
func (b *binder) recipe(n *node, read func() (*lock.Recipe, error)) {
	r, err := read()
	var wrong Errors
	var unknown *lock.Unknown
	switch {
	case err == nil:
		b.plan.Recipe = r
	case errors.As(err, &wrong):
		b.errs = append(b.errs, wrong...)
	case errors.As(err, &unknown):
		b.wrong(n, unknown.Found, unknown.Expected)
	default:
		b.wrong(n, fmt.Sprintf("cannot open recipe %s: %v", quote(b.plan.Lock), err), "")
	}
}

// script is a text that stands in the scenario, as a script of its own.
func (s *source) script(n *node) lock.Source {
	src := lock.Source{File: s.file, Text: n.text}
	first, _, _ := strings.Cut(strings.TrimLeft(n.text, "\n"), "\n")
	if at := s.locate(n, first); s.holds(at, first) {
		src.Line = at.Line - 1 - strings.Count(n.text[:strings.Index(n.text, first)], "\n")
		src.Indent = at.Column - 1
	}
	return src
}

// alone is the scenario of a recipe that has none: some processes, and each takes its turn. It holds for so long that what is
// broken meanwhile shows: a session ends after two seconds of silence.
const alone = `title: %s
chapter: Your own lock
goal: Watch several clients acquire the lock in turn.

params:
  n: {default: 3, min: 1, max: 20000, about: number of clients}
  hold: {default: 5s, min: 1ms, max: 1h, about: how long each client holds the lock}

processes: = n
%slock: %s
job: {hold: = hold}

script:
  - repeat: = n
    do:
      - start: next
      - until: settled
  # c1 now holds the lock. Uncomment the next line to crash a waiting client.
  # - crash: c2
  - until: ended

expect:
  - violations == 0                     # the lock never has too many holders
`

// readScript reads a recipe's file as a scenario.
func readScript(file string) (*Scenario, error) {
	f, err := OpenFile(file) // which says what is wrong with it
	if err != nil {
		return nil, err
	}
	f.Close()
	return inTurn(file, beside(file))
}

// inTurn is the scenario of a recipe that has none.
func inTurn(file string, own *scripts) (*Scenario, error) {
	name := filepath.Base(file)
	recipe, err := lock.Read(name, own.open)
	if err != nil {
		return nil, err
	}
	return parse(file, aboutAlone(recipe, name), own)
}

// OfLock is the scenario of a lock that comes with the program: some processes, and each takes its turn. If there is no lock of
// that name, it may be a lesson.
func OfLock(name string) (*Scenario, error) {
	if r, ok := lock.Find(name); ok {
		return parse(name, aboutAlone(r, name), newScripts("", nil))
	}
	if slices.Contains(order, name) {
		return Lesson(name)
	}
	return nil, unknown(name)
}

func aboutAlone(r *lock.Recipe, script string) []byte {
	world := ""
	if service.Of(r.On).Sessions {
		world = "world: {tick: 500ms, timeout: 2s}       # a session expires after 2 s without a heartbeat\n"
	}
	return fmt.Appendf(nil, alone, quotedYAML(r.Title), world, quotedYAML(script))
}

// quotedYAML puts a text into quotes where YAML needs them.
func quotedYAML(text string) string {
	if innocent.MatchString(text) {
		return text
	}
	return strconv.Quote(text)
}

// carried reads the scripts that stand in the scenario itself: a saved run has them with it.
func (b *binder) carried(n *node) {
	if n.kind != mapping {
		b.wrong(n, n.String(), "a mapping from file names to recipe source")
		return
	}
	for _, f := range n.fields {
		if !lock.IsScript(f.key) {
			b.wrongAt(f.pos, "invalid recipe file name "+quote(f.key), `a name such as "my.star"`)
		} else if b.isText(f.value) && b.scripts.path(f.key) == "" { // or the user has changed it
			b.scripts.texts[f.key] = f.value.text
		}
	}
}

// carries are the scripts that the scenario names, as they stand in a file.
func (s *Scenario) carries() map[string]any {
	all := map[string]any{}
	for name, text := range s.scripts.all() {
		all[name] = asYAML(text)
	}
	return all
}
