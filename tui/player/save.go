package player

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/userio"
)

var notInNames = regexp.MustCompile(`[^\pL0-9]+`)

// save asks for the file to write to: a branch becomes a scenario that does the same again, and a run
// that cannot be done again is kept as it was.
func save(m *Model) tea.Cmd {
	m.pause()
	name := strings.TrimSuffix(filepath.Base(m.branches[0].rec.Plan.Scenario.File), ".yaml")
	switch {
	case m.live:
		m.notice = m.say("notice.save.live")
	case m.current == 0 && m.at().rec.Fixed() != nil:
		m.askFile(name+"-"+m.at().rec.Result.Backend+".trace", nil)
	case m.current == 0:
		m.notice = m.say("notice.save.main")
	default:
		m.askFile(name+"-"+strings.Trim(notInNames.ReplaceAllString(strings.ReplaceAll(m.branchName(m.current), "'", ""), "-"), "-")+".yaml", nil)
	}
	return nil
}

// askFile asks for the file to write to, and says why the last one named could not be written.
func (m *Model) askFile(name string, err error) {
	title, about := "title.save", "save.about"
	if m.current == 0 {
		title, about = "title.save.trace", "save.about.trace"
	}
	p := m.newPrompt(m.say(title), m.say(about), name, func(m *Model, file string) tea.Cmd {
		if file = strings.TrimSpace(file); file != "" {
			m.saveTo(file, false)
		}
		return nil
	})
	if err != nil {
		if path := (*fs.PathError)(nil); errors.As(err, &path) { // the path is there to be read
			err = path.Err
		}
		p.wrong = m.say("save.failed", "why", err.Error())
	}
	m.overlay = p
}

// saveTo writes the run on the screen. A file that is there stays as it is unless the reader says so.
func (m *Model) saveTo(file string, overwrite bool) {
	var text bytes.Buffer
	write, saved := m.at().rec.Save, "notice.saved"
	if m.current == 0 {
		write, saved = m.at().rec.SaveTrace, "notice.saved.trace"
		file = strings.TrimSuffix(file, ".trace") + ".trace" // by which it is known
	}
	if err := write(&text); err != nil {
		m.askFile(file, err)
		return
	}
	err := userio.WriteFile(m.opts.Context, file, overwrite, func(w io.Writer) error {
		_, err := w.Write(text.Bytes())
		return err
	})
	if errors.Is(err, fs.ErrExist) {
		m.overlay = &question{text: m.say("sure.overwrite", "file", file), yes: func(m *Model) tea.Cmd {
			m.saveTo(file, true)
			return nil
		}}
		return
	}
	if err != nil {
		m.askFile(file, err)
		return
	}
	m.at().saved = true
	if m.current > 0 && !strings.ContainsAny(file, `/\`) && !strings.HasSuffix(file, ".yaml") && !strings.HasSuffix(file, ".yml") {
		file = "./" + file // or it would be taken for the name of a lesson
	}
	m.notice = m.say(saved, "file", file)
}
