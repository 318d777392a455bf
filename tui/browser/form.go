package browser

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/tui/look"
)

// form edits the parameters of a scenario before it starts: a line for each.
type form struct {
	entry  *entry
	fields []input
	at     int
	errs   scenarios.Errors // what is wrong with the values, as of the last start
}

func (m *Model) editParams() tea.Cmd {
	e := m.entry()
	if e == nil {
		return nil
	}
	if len(e.scenario.Params) == 0 {
		m.say("params.none")
		return nil
	}
	f := &form{entry: e}
	for _, p := range e.scenario.Params {
		value, ok := e.values[p.Name]
		if !ok {
			value = show(p.Default)
		}
		f.fields = append(f.fields, newInput(value))
	}
	m.overlay = f
	return nil
}

func (f *form) key(m *Model, msg tea.KeyMsg) tea.Cmd {
	n := len(f.fields)
	switch msg.String() {
	case "esc":
		m.overlay = nil
	case "up", "shift+tab", "ctrl+p":
		f.at = (f.at + n - 1) % n
	case "down", "tab", "ctrl+n":
		f.at = (f.at + 1) % n
	case "enter":
		return f.start(m)
	case "left", "right", " ":
		if choices := f.choices(f.at); choices != nil {
			by := 1
			if msg.String() == "left" {
				by = len(choices) - 1
			}
			at := slices.Index(choices, f.fields[f.at].String())
			f.fields[f.at] = newInput(choices[(max(0, at)+by)%len(choices)])
			return nil
		}
		fallthrough
	default:
		if f.choices(f.at) == nil {
			f.fields[f.at].key(msg)
		}
	}
	return nil
}

// choices are the values that a parameter is switched between; nil if it is typed.
func (f *form) choices(i int) []string { return f.entry.scenario.Params[i].Choices() }

// start binds the values and starts the scenario, or shows what is wrong with them.
func (f *form) start(m *Model) tea.Cmd {
	values := map[string]string{}
	for i, p := range f.entry.scenario.Params {
		if v := strings.TrimSpace(f.fields[i].String()); v != show(p.Default) {
			values[p.Name] = v
		}
	}
	plan, err := f.entry.scenario.Bind(values)
	if err != nil {
		if !errors.As(err, &f.errs) {
			f.errs = scenarios.Errors{{Found: err.Error()}}
		}
		for i, p := range f.entry.scenario.Params {
			if f.errs[0].Param == p.Name {
				f.at = i
			}
		}
		return nil
	}
	if f.entry.values = values; f.entry.claim == nil {
		f.entry.body = plan.Text
	}
	m.overlay, m.textTop = nil, 0
	return m.start(plan)
}

func (f *form) keys() string {
	if f.choices(f.at) != nil {
		return "form.switch"
	}
	return "form.keys"
}

func (f *form) view(m *Model, w, h int) []string {
	var lines []string
	column := 0
	for _, p := range f.entry.scenario.Params {
		column = max(column, min(look.Width(p.Name), 24))
	}
	from, to := 0, 0 // the lines of the chosen value
	said := map[*scenarios.Error]bool{}
	for i, p := range f.entry.scenario.Params {
		if i == f.at {
			from = len(lines)
		}
		name := m.look.Fit(p.Name, column) + " = "
		room := w - 6 - look.Width(name)
		if i == f.at {
			value := f.fields[i].view(m.look, room)
			if f.choices(i) != nil {
				value = m.look.Cut(m.look.Signs.ToLeft+" "+f.fields[i].String()+" "+m.look.Signs.ToRight, room)
			}
			lines = append(lines, m.look.Paint(look.Focus, m.look.Signs.Point)+" "+m.look.Paint(look.Key, name)+value)
		} else {
			lines = append(lines, "  "+name+m.look.Cut(f.fields[i].String(), room))
		}
		for _, line := range look.Wrap(about(p)+messages.T("param", "allowed", p.DisplayAllowed(), "default", show(p.Default)), w-8) {
			lines = append(lines, "    "+m.look.Paint(look.Faint, line))
		}
		for _, e := range f.errs {
			if e.Param == p.Name {
				said[e] = true
				lines = append(lines, m.wrong(e.Message(), w-4)...)
			}
		}
		if i == f.at {
			to = len(lines)
		}
	}
	for _, e := range f.errs {
		if !said[e] {
			lines = append(lines, m.wrong(e.Error(), w-4)...)
			to = len(lines)
		}
	}
	// What is being typed stays in sight.
	top := max(0, min(to-m.boxRoom(messages.T(f.keys()), w, h), from))
	return m.box(messages.T("form", "title", i18n.Text(f.entry.scenario.Title)), lines[top:], messages.T(f.keys()), w, h)
}

// about is what a parameter is for, before what it may be.
func about(p scenarios.Param) string {
	if p.About == "" {
		return ""
	}
	return i18n.Labelled(i18n.Text(p.About), "")
}

// wrong is an error, in as many lines as it needs.
func (m *Model) wrong(err string, w int) []string {
	var lines []string
	for _, part := range strings.Split(err, "\n") {
		for _, line := range look.Wrap(part, max(1, w-4)) {
			sign := " "
			if len(lines) == 0 {
				sign = m.look.Signs.Fault
			}
			lines = append(lines, m.look.Paint(look.Bad, "  "+sign+" "+line))
		}
	}
	return lines
}

// show writes a value as one types it.
func show(v any) string {
	if d, ok := v.(time.Duration); ok {
		return fault.Duration(d)
	}
	return fmt.Sprint(v)
}
