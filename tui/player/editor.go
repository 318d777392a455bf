package player

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/charmbracelet/bubbles/cursor"
	"github.com/charmbracelet/bubbles/textarea"
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/internal/textfile"
	"lockstep/tui/userio"
)

// editor changes a file, for whoever has named no editor of their own.
type editor struct {
	file   string
	before string
	onDisk string // the file's bytes when it was opened
	draft  string // the draft file that was restored, if any
	area   textarea.Model

	restore func(string) string // turns the translated comments back into those of the file
}

// openEditor opens the editor at a line of a file.
func (m *Model) openEditor(file string, line int) tea.Cmd {
	text, err := os.ReadFile(file)
	if err != nil {
		m.notice = m.say("notice.lock.fixed", "why", err.Error())
		return nil
	}
	e := &editor{file: file, onDisk: string(text), area: textarea.New()}
	e.area.MaxHeight, e.area.MaxWidth, e.area.Prompt = 999, 0, "" // line numbers have three digits
	e.area.FocusedStyle = textarea.Style{}
	e.area.Cursor.SetMode(cursor.CursorStatic) // nothing on the screen moves by itself
	e.area.Focus()
	code := textfile.ExpandTabs(textfile.Decode(e.onDisk))
	code, e.restore = i18n.Comments(code)
	e.load(code, line)
	if e.before = e.area.Value(); e.before != code { // the text area drops invalid characters and excess lines
		m.notice = m.say("notice.lock.fixed", "why", m.say("lock.unsupported", "file", typed(file)))
		return nil
	}
	m.overlay = e
	e.offerDraft(m)
	return nil
}

// load replaces the text and moves the cursor to a line.
func (e *editor) load(text string, line int) {
	e.area.SetValue(text)
	e.area, _ = e.area.Update(tea.KeyMsg{Type: tea.KeyCtrlHome})
	for e.area.Line() < min(line, e.area.LineCount())-1 {
		e.area.CursorDown()
	}
}

func (e *editor) keys(m *Model) string { return m.say("keys.editor") }

func (e *editor) key(m *Model, k tea.KeyMsg) tea.Cmd {
	switch k.String() {
	case "esc", "ctrl+c":
		if m.closeOverlay(); e.area.Value() != e.before {
			m.overlay = &question{m.say("lock.discard"), func(*Model) tea.Cmd { e.removeDraft(); return nil }, e}
		}
	case "ctrl+s":
		return e.save(m)
	case "tab":
		e.area.InsertString("    ")
	case "enter":
		e.area.InsertString("\n" + e.indent())
	case "pgdown", "pgup":
		for range e.area.Height() - 1 {
			if k.Type == tea.KeyPgDown {
				e.area.CursorDown()
			} else {
				e.area.CursorUp()
			}
		}
	case "backspace":
		for range e.back() {
			e.area, _ = e.area.Update(k)
		}
	default:
		e.area, _ = e.area.Update(k)
	}
	return nil
}

// left is the line with the cursor, up to there.
func (e *editor) left() string {
	line := []rune(strings.Split(e.area.Value(), "\n")[e.area.Line()])
	at := e.area.LineInfo()
	return string(line[:at.StartColumn+at.ColumnOffset])
}

// indent is what the next line begins with.
func (e *editor) indent() string {
	line := e.left()
	indent := line[:len(line)-len(strings.TrimLeft(line, " "))]
	if code, _, _ := strings.Cut(line, " #"); strings.HasSuffix(strings.TrimRight(code, " "), ":") {
		indent += "    "
	}
	return indent
}

// back is how many characters go with one key: what Tab has put there, or one.
func (e *editor) back() int {
	if left := e.left(); left != "" && strings.Trim(left, " ") == "" {
		return (len(left)-1)%4 + 1
	}
	return 1
}

// save writes the file and reruns the lock. It asks first if another program has changed the file.
func (e *editor) save(m *Model) tea.Cmd {
	if now, err := os.ReadFile(e.file); errors.Is(err, fs.ErrNotExist) || err == nil && string(now) == e.onDisk {
		return e.write(m)
	}
	m.overlay = &question{m.say("lock.conflict", "file", filepath.Base(e.file)), e.overwrite, e}
	return nil
}

// overwrite backs up the version on disk and then writes the file.
func (e *editor) overwrite(m *Model) tea.Cmd {
	m.overlay = e // stays open if saving fails
	var backup string
	theirs, err := os.ReadFile(e.file)
	if err == nil {
		backup, err = userio.WriteNew(e.file+".bak", theirs)
	}
	if err != nil {
		m.notice = m.say("save.failed", "why", err.Error())
		return nil
	}
	m.notice = m.say("lock.backup", "file", typed(backup))
	return e.write(m)
}

func (e *editor) write(m *Model) tea.Cmd {
	text := strings.TrimRight(e.restore(e.area.Value()), "\n") + "\n"
	if strings.Contains(e.onDisk, "\r\n") {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	err := userio.WriteFile(m.opts.Context, e.file, true, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
	if err != nil {
		m.notice = m.say("save.failed", "why", err.Error())
		return nil
	}
	e.removeDraft()
	m.closeOverlay()
	return m.rerun()
}

func (e *editor) view(m *Model, _, h int) []string {
	w := m.w // code has long lines
	e.area.SetWidth(max(1, w-4))
	e.area.SetHeight(max(1, h-2))
	e.area, _ = e.area.Update(nil) // the cursor stays in sight
	return m.frame(typed(e.file), strings.Split(e.area.View(), "\n"), w, h)
}
