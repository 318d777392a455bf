package shell

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/limits"
	"lockstep/mistake"
	"lockstep/scenarios"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

const (
	minWidth, minHeight = 60, 16
	minSplitWidth       = 110 // for a task's output and picture side by side
	maxTopologyWidth    = 70
	maxParagraphs       = 20_000 // older output is dropped
)

// A paragraph is a line of output, before wrapping.
type paragraph struct {
	role look.Role
	text string
}

func (m *Model) print(role look.Role, text string) {
	for line := range strings.SplitSeq(strings.ReplaceAll(text, "\t", "  "), "\n") {
		m.output = append(m.output, paragraph{role, mistake.Visible(line)})
	}
	m.output = m.output[max(0, len(m.output)-maxParagraphs):]
}

// printIntroduction starts the output afresh.
func (m *Model) printIntroduction() {
	text := messages.T("introduction")
	if m.task != nil {
		text = m.task.Introduction()
	}
	m.output = nil
	m.print(look.Normal, text)
	m.introduced = len(m.output)
}

// printEntry prints a command and its output. If the task has a new step, that is left to the top of the screen.
func (m *Model) printEntry(entry scenarios.ShellEntry, newStep bool) {
	for _, part := range told.ShellOutput(entry) {
		if newStep {
			before, after, _ := strings.Cut(part.Text, m.task.Summary(m.progress))
			part.Text = before + strings.TrimSpace(after)
		}
		m.print(part.Role, part.Text)
	}
}

// printLimits prints which faults break the lock that the task builds, if it builds one.
func (m *Model) printLimits() {
	if l := limits.OfTask(m.task); l != nil {
		paragraphs := l.Paragraphs()
		m.print(look.Title, limits.Title())
		m.print(look.Normal, strings.Join(paragraphs, "\n"))
		m.reveal = 1 + len(paragraphs)
	}
}

// scrollBy scrolls toward older output if delta is positive. View enforces the upper limit.
func (m *Model) scrollBy(delta int) { m.scroll = max(0, m.scroll+delta) }

// View renders the screen.
func (m *Model) View() string {
	return strings.Join(m.help.Over(m.look, m.lines(), m.w, m.helpLines), "\n")
}

func (m *Model) helpLines(w int) []string { return help.Table(m.look, messages.T("help"), w) }

func (m *Model) lines() []string {
	l := m.look
	if m.w < minWidth || m.h < minHeight {
		return keybar.TooSmall(l, cmp.Or(m.notice, messages.T("small", "w", minWidth, "h", minHeight)), m.w, m.h)
	}
	if m.Item.Hides(course.Timers) {
		m.scene.HideTimers()
	}
	top := append([]string{m.header()}, m.goalLines()...)
	var notice []string
	if m.notice != "" {
		notice = look.Indent(l.Wrap(look.Fresh, m.notice, m.w-2))
	}
	h, right := m.h-len(top)-2, min(m.w/2, maxTopologyWidth)
	if m.task != nil && m.w < minSplitWidth { // the picture goes above the output, without its blank lines
		picture := topology.Draw(m.scene, l, m.w, h/2+2, nil).Lines()
		picture = slices.DeleteFunc(picture, func(line string) bool { return strings.TrimSpace(line) == "" })
		top = append(top, picture...)
		h, right = h-len(picture), 0
	}
	h = max(2, h-len(notice))
	output, title := m.outputLines(m.w-right-2, h-2), messages.T("output")
	if m.scroll > 0 {
		title = l.Transliterate(messages.N("output.scrolled", m.scroll))
	}
	body := look.Beside(l.Box(title, output, m.w-right, h, true),
		l.Box(messages.T("tree"), topology.Draw(m.scene, l, max(0, right-2), h-2, nil).Lines(), right, h, false))
	prompt := " " + l.Paint(look.Key, told.ShellPrompt) + m.input.View(l, m.w-len(told.ShellPrompt)-2)
	bottom := append(notice, prompt, m.footer())
	return l.FitAll(append(l.FitAll(append(top, body...), m.w, m.h-len(bottom)), bottom...), m.w, m.h)
}

func (m *Model) header() string {
	title, status := messages.T("sandbox"), messages.T("simulated")
	if m.task != nil {
		title, status = i18n.Text(m.task.Title), messages.T("score", "n", m.progress.Commands, "par", m.task.Par)
	} else if m.real {
		status = messages.T("real")
	}
	if m.Item != nil {
		title = m.look.Transliterate(m.Item.Heading())
	}
	return m.look.Fit(" "+m.look.Paint(look.Title, title), m.w-look.Width(status)-1) + m.look.Paint(look.Faint, status)
}

// goalLines renders the task's goal and its current step, each in at most a fifth of the screen.
func (m *Model) goalLines() (lines []string) {
	if m.task == nil {
		return nil
	}
	sign, role := m.look.Signs.Point, look.Key
	if m.progress.Solved {
		sign, role = m.look.Signs.Mend, look.Holder
	}
	for _, p := range []paragraph{{look.Normal, i18n.Text(m.task.Goal)}, {role, sign + " " + m.task.Summary(m.progress)}} {
		wrapped := m.look.Wrap(p.role, p.text, m.w-2)
		lines = append(lines, look.Indent(m.look.FitAll(wrapped, m.w-2, min(len(wrapped), m.h/5)))...)
	}
	return lines
}

// outputLines returns the visible part of the output. It wraps only the paragraphs from there to the end.
func (m *Model) outputLines(w, h int) []string {
	var reversed []string
	for _, p := range slices.Backward(m.output) {
		if m.reveal == 0 && len(reversed) >= m.scroll+h {
			break
		}
		lines := m.look.Wrap(p.role, m.look.Transliterate(p.text), w)
		slices.Reverse(lines)
		reversed = append(reversed, lines...)
		if m.reveal > 0 {
			m.reveal--
			m.scroll = max(0, len(reversed)-h)
		}
	}
	m.scroll = min(m.scroll, max(0, len(reversed)-h))
	visible := reversed[m.scroll:min(len(reversed), m.scroll+h)]
	slices.Reverse(visible)
	return visible
}

// footer renders as many key hints as fit.
func (m *Model) footer() string {
	hints := []look.KeyHint{keyHint("help", "key.help"), keyHint("tab", "key.complete"), keyHint("↑/↓", "key.history"), keyHint("pgup", "key.scroll")}
	if m.progress.Solved && limits.OfTask(m.task) != nil {
		hints = slices.Insert(hints, 0, look.KeyHint{Key: "ctrl+o", Label: limits.Label()})
	}
	switch {
	case m.real && m.running():
		hints = []look.KeyHint{keyHint("ctrl+c", "key.cancel")}
	case m.progress.Solved && m.Item != nil:
		hints = slices.Insert(hints, 0, look.KeyHint{Key: "enter", Label: course.ContinueLabel()})
	case m.progress.Solved && m.nextTask() != "":
		hints = slices.Insert(hints, 0, keyHint("next", "key.next"))
	case m.task != nil && !m.progress.Solved:
		hints = slices.Insert(hints, 0, keyHint("hint", "key.hint"))
	}
	return keybar.Draw(m.look, m.w, append(hints, keyHint("f1", "key.keys"), keyHint("esc", "key.leave"))...)
}

func keyHint(key, label string) look.KeyHint { return look.KeyHint{Key: key, Label: messages.T(label)} }
