package browser

import (
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/scenarios"
	"lockstep/tui/look"
)

// opening asks for the path of a file of the reader's own.
type opening struct {
	path  input
	err   string
	match []string // the names that what is typed may go on with, if there are several
}

func (o *opening) key(m *Model, msg tea.KeyMsg) tea.Cmd {
	switch msg.String() {
	case "esc":
		m.overlay = nil
	case "tab":
		o.complete()
	case "enter":
		if strings.TrimSpace(o.path.String()) == "" {
			o.err = messages.T("open.nothing")
			return nil
		}
		s, err := scenarios.Find(path(o.path.String()))
		if err != nil {
			o.err = err.Error()
			return nil
		}
		m.overlay = nil
		m.add(s)
		m.say("open.done")
		if err := m.progress.Remember(whole(s.File)); err != nil {
			m.fail(messages.T("open.unsaved", "why", err.Error()))
		}
	default:
		if o.path.key(msg) {
			o.err, o.match = "", nil
		}
	}
	return nil
}

// complete goes on with what is typed as far as there is one way only: to a folder, or to what may be a scenario.
func (o *opening) complete() {
	folder, begun := filepath.Split(strings.TrimLeft(o.path.String(), " "))
	o.err, o.match = "", nil
	files, err := os.ReadDir(path(folder))
	if err != nil {
		o.err = err.Error()
		return
	}
	var names []string
	for _, f := range files {
		name := f.Name()
		if !strings.HasPrefix(name, begun) || strings.HasPrefix(name, ".") && begun == "" {
			continue
		}
		if info, err := os.Stat(filepath.Join(path(folder), name)); err == nil && info.IsDir() {
			names = append(names, name+string(filepath.Separator))
		} else if scenarios.IsPath(name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		o.err = messages.T("open.none", "begun", o.path.String())
		return
	}
	common := names[0]
	for _, name := range names[1:] {
		for !strings.HasPrefix(name, common) {
			_, size := utf8.DecodeLastRuneInString(common)
			common = common[:len(common)-size]
		}
	}
	o.path = newInput(folder + common)
	if len(names) > 1 {
		o.match = names
	}
}

// whole is a path that means the same from every folder.
func whole(file string) string {
	if abs, err := filepath.Abs(file); err == nil {
		return abs
	}
	return file
}

// remembered puts the files that were opened earlier under the lessons. One that is gone is left out; of one that cannot
// be read any more, opening it again says why.
func (m *Model) remembered() {
	for _, file := range m.progress.Files() {
		switch s, err := scenarios.Find(file); {
		case err == nil:
			m.add(s)
		case exists(file):
			m.say("open.broken", "file", file)
		}
	}
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// path is a path as a person means it: never a lesson's name, and ~ is their home.
func path(typed string) string {
	typed = strings.TrimSpace(typed)
	if rest, ok := strings.CutPrefix(typed, "~/"); ok {
		if home, err := os.UserHomeDir(); err == nil {
			return filepath.Join(home, rest)
		}
	}
	if !strings.ContainsAny(typed, "/"+string(filepath.Separator)) {
		return "." + string(filepath.Separator) + typed
	}
	return typed
}

// add puts a file under the lessons, in place of what was read from it before, and chooses it.
func (m *Model) add(s *scenarios.Scenario) {
	e := &entry{scenario: s, chapter: English.Say("own")}
	at := len(m.entries)
	for i, old := range m.entries {
		if old.lesson == "" && whole(old.scenario.File) == whole(s.File) {
			at = i
		}
	}
	if at == len(m.entries) {
		m.entries = append(m.entries, e)
	} else {
		m.entries[at] = e
	}
	m.filter = newInput("")
	m.sift()
	m.choose(at)
}

func (*opening) keys() string { return "open.keys" }

func (o *opening) view(m *Model, w, h int) []string {
	lines := append(look.Wrap(messages.T("open.ask"), w-4), "", "  "+o.path.view(m.look, w-8), "")
	if len(o.match) > 0 {
		for _, l := range look.Wrap(strings.Join(o.match, "  "), w-8) {
			lines = append(lines, "  "+m.look.Paint(look.Faint, l))
		}
	}
	if o.err != "" {
		lines = append(lines, m.wrong(o.err, w-4)...)
	}
	return m.box(messages.T("open"), lines, messages.T("open.keys"), w, h)
}
