package player

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
)

var nonAlphanumeric = regexp.MustCompile(`[^\pL0-9]+`)

// hyphenate turns the name of a branch into a part of a file name.
func hyphenate(name string) string {
	name = strings.ReplaceAll(name, "'", "")
	return strings.Trim(nonAlphanumeric.ReplaceAllString(name, "-"), "-")
}

// promptSave asks where to save the current run. A branch is saved as a scenario file that reproduces it, unless the
// name ends in .trace. The original run is saved, as a trace file, only if it cannot be reproduced. If the run is live or needs no saving, promptSave
// shows a notice instead.
func promptSave(m *Model) tea.Cmd {
	m.autoplay.pause()
	name := strings.TrimSuffix(filepath.Base(m.tree.original().rec.Plan.Scenario.File), ".yaml")
	switch {
	case m.tree.showsLiveRun():
		m.notice = m.format("notice.save.live")
	case m.tree.current == 0 && m.currentBranch().rec.CheckEditable() != nil:
		m.promptFileName(name+"-"+m.currentBranch().rec.Result.Backend+".trace", nil)
	case m.tree.current == 0:
		m.notice = m.format("notice.save.main")
	default:
		suffix := ".yaml"
		if m.tree.savesTrace() {
			suffix = ".trace"
		}
		m.promptFileName(name+"-"+hyphenate(m.tree.name(m.look, m.tree.current))+suffix, nil)
	}
	return nil
}

// savesTrace reports whether the current run is saved as a trace file. No scenario can reproduce a shell session.
func (t *branchTree) savesTrace() bool { return t.current == 0 || t.shown().rec.IsShell() }

// promptFileName asks for the file to write. A non-nil err is shown as the reason that the previous attempt failed.
func (m *Model) promptFileName(name string, err error) {
	title, about := "title.save", "save.about"
	if m.tree.savesTrace() {
		title, about = "title.save.trace", "save.about.trace"
	}
	p := newPrompt(phraseOf(m.look, title), phraseOf(m.look, about), name, func(file string) tea.Cmd {
		if file = strings.TrimSpace(file); file != "" {
			m.saveTo(file, false)
		}
		return nil
	})
	if err != nil {
		if path, ok := errors.AsType[*fs.PathError](err); ok { // the prompt already shows the path
			err = path.Err
		}
		p.errorText = m.format("save.failed", "why", i18n.ErrorText(err))
	}
	m.overlay = p
}

// saveTo writes the current run to a file. Unless overwrite is set, it asks before replacing an existing file.
func (m *Model) saveTo(file string, overwrite bool) {
	var text bytes.Buffer
	write, saved := m.currentBranch().rec.Save, "notice.saved"
	asTrace := m.tree.savesTrace() || strings.HasSuffix(file, ".trace")
	if asTrace {
		write, saved = m.currentBranch().rec.SaveTrace, "notice.saved.trace"
		file = strings.TrimSuffix(file, ".trace") + ".trace" // trace files are recognized by this suffix
	}
	if err := write(&text); err != nil {
		m.promptFileName(file, err)
		return
	}
	err := userio.WriteFile(m.opts.Context, file, overwrite, func(w io.Writer) error {
		_, err := w.Write(text.Bytes())
		return err
	})
	if errors.Is(err, fs.ErrExist) {
		replace := callback(func() tea.Cmd {
			m.saveTo(file, true)
			return nil
		})
		m.overlay = &confirmDialog{text: phraseOf(m.look, "sure.overwrite", "file", file), ifYes: func() request { return replace }}
		return
	}
	if err != nil {
		m.promptFileName(file, err)
		return
	}
	m.currentBranch().saved = true
	if !asTrace && !strings.ContainsAny(file, `/\`) && !strings.HasSuffix(file, ".yaml") && !strings.HasSuffix(file, ".yml") {
		file = "./" + file // a bare name would be taken for a lesson
	}
	m.notice = m.format(saved, "file", file)
}
