package library

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/textedit"
)

// openDialog asks for the path of a scenario file.
type openDialog struct {
	path    textedit.Line
	err     string
	matches []string // candidates, if the last completion was ambiguous
}

func (d *openDialog) paste(text string) {
	if d.path.Insert(text) {
		d.err, d.matches = "", nil
	}
}

func (d *openDialog) handleKey(m *Model, msg tea.KeyPressMsg) tea.Cmd {
	switch keys.FilePrompt.ActionOf(msg.String()) {
	case keys.Back:
		m.overlay = nil
	case keys.Complete:
		d.complete()
	case keys.Proceed:
		if strings.TrimSpace(d.path.String()) == "" {
			d.err = messages.T("open.nothing")
			return nil
		}
		s, err := scenarios.Find(expandPath(d.path.String()))
		if err != nil {
			d.err = i18n.ErrorText(err)
			return nil
		}
		m.overlay = nil
		m.addFile(s)
		m.setNotice("open.done")
		if err := m.progress.Remember(absPath(s.File)); err != nil {
			m.showError(messages.T("open.unsaved", "why", i18n.ErrorText(err)))
		}
	default:
		if d.path.Key(msg) {
			d.err, d.matches = "", nil
		}
	}
	return nil
}

// complete extends the typed path to the longest common prefix of the matching directories and scenario files. Hidden
// files match only if their leading dot has been typed.
func (d *openDialog) complete() {
	dir, prefix := filepath.Split(strings.TrimLeft(d.path.String(), " "))
	d.err, d.matches = "", nil
	files, err := os.ReadDir(expandPath(dir))
	if err != nil {
		d.err = i18n.ErrorText(err)
		return
	}
	var names []string
	for _, f := range files {
		name := f.Name()
		if !strings.HasPrefix(name, prefix) || strings.HasPrefix(name, ".") && prefix == "" {
			continue
		}
		if info, err := os.Stat(filepath.Join(expandPath(dir), name)); err == nil && info.IsDir() {
			names = append(names, name+string(filepath.Separator))
		} else if scenarios.IsPath(name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		d.err = messages.T("open.none", "begun", d.path.String())
		return
	}
	common := names[0]
	for _, name := range names[1:] {
		for !strings.HasPrefix(name, common) {
			_, size := utf8.DecodeLastRuneInString(common)
			common = common[:len(common)-size]
		}
	}
	d.path = newInput(dir + common)
	if len(names) > 1 {
		d.matches = names
	}
}

// absPath returns the absolute path of file, or file itself if the path cannot be determined.
func absPath(file string) string {
	if abs, err := filepath.Abs(file); err == nil {
		return abs
	}
	return file
}

// loadRecentFiles adds the recently opened files to the list. It skips files that no longer exist, and shows a notice
// if a file cannot be loaded.
func (m *Model) loadRecentFiles() {
	for _, file := range m.progress.Files() {
		switch s, err := scenarios.Find(file); {
		case err == nil:
			m.addFile(s)
		case exists(file):
			m.setNotice("open.broken", "file", file)
		}
	}
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// expandPath converts typed text to a file path. It expands a leading "~/", and prefixes a bare name with "./" so that
// it is not taken for a lesson.
func expandPath(typed string) string {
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

// addFile adds a scenario file to the list, replacing any earlier entry for the same file, and selects it.
func (m *Model) addFile(s *scenarios.Scenario) {
	e := &entry{scenario: s, chapter: messages.English().T("own")}
	at := len(m.entries)
	for i, old := range m.entries {
		if old.lesson == "" && absPath(old.scenario.File) == absPath(s.File) {
			at = i
		}
	}
	if at == len(m.entries) {
		m.entries = append(m.entries, e)
	} else {
		m.entries[at] = e
	}
	m.filter = newInput("")
	m.applyFilter()
	m.selectIndex(slices.Index(m.visible, at))
}

func (*openDialog) screen() *keys.Screen { return keys.FilePrompt }

func (d *openDialog) view(m *Model, w, h int) []string {
	lines := append(look.Wrap(messages.T("open.ask"), w-4), "", "  "+d.path.View(m.look, w-8), "")
	if len(d.matches) > 0 {
		for _, l := range look.Wrap(strings.Join(d.matches, "  "), w-8) {
			lines = append(lines, "  "+m.look.Paint(look.Faint, l))
		}
	}
	if d.err != "" {
		lines = append(lines, m.errorLines(d.err, w-4)...)
	}
	return m.box(messages.T("open"), lines, w, h)
}
