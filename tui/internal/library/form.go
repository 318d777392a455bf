package library

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/tui/internal/textedit"
)

// paramForm is a dialog for editing a scenario's parameters before it starts. It has one field for each parameter.
type paramForm struct {
	entry  *entry
	fields []textedit.Line
	focus  int
	errs   mistake.Errors // validation errors from the last attempt to start
}

func (m *Model) editParams() tea.Cmd {
	e := m.selectedEntry()
	if e == nil {
		return nil
	}
	if len(e.scenario.Params) == 0 {
		m.setNotice("params.none")
		return nil
	}
	f := &paramForm{entry: e}
	for _, p := range e.scenario.Params {
		value, ok := e.values[p.Name]
		if !ok {
			value = formatValue(p.Default)
		}
		f.fields = append(f.fields, newInput(value))
	}
	m.overlay = f
	return nil
}

func (f *paramForm) handleKey(m *Model, msg tea.KeyPressMsg) tea.Cmd {
	n := len(f.fields)
	switch action := keys.ParameterForm.ActionOf(msg.String()); action {
	case keys.Back:
		m.overlay = nil
	case keys.Up:
		f.focus = (f.focus + n - 1) % n
	case keys.Down:
		f.focus = (f.focus + 1) % n
	case keys.Proceed:
		return f.start(m)
	case keys.Previous, keys.Next:
		if choices := f.choices(f.focus); choices != nil {
			delta := 1
			if action == keys.Previous {
				delta = len(choices) - 1
			}
			at := slices.Index(choices, f.fields[f.focus].String())
			f.fields[f.focus] = newInput(choices[(max(0, at)+delta)%len(choices)])
			return nil
		}
		fallthrough
	default:
		if f.choices(f.focus) == nil {
			f.fields[f.focus].Key(msg)
		}
	}
	return nil
}

func (f *paramForm) paste(text string) {
	if f.choices(f.focus) == nil {
		f.fields[f.focus].Insert(text)
	}
}

// choices returns the values that parameter i cycles through, or nil if it is a text field.
func (f *paramForm) choices(i int) []string { return f.entry.scenario.Params[i].Choices() }

// start binds the values and starts the scenario, or shows the validation errors.
func (f *paramForm) start(m *Model) tea.Cmd {
	values := map[string]string{}
	for i, p := range f.entry.scenario.Params {
		if v := strings.TrimSpace(f.fields[i].String()); v != formatValue(p.Default) {
			values[p.Name] = v
		}
	}
	plan, err := f.entry.scenario.Bind(values)
	if err != nil {
		if !errors.As(err, &f.errs) {
			f.errs = mistake.Errors{{Found: err.Error()}}
		}
		for i, p := range f.entry.scenario.Params {
			if f.errs[0].Param == p.Name {
				f.focus = i
			}
		}
		return nil
	}
	f.entry.values = values
	if f.entry.claim == nil {
		f.entry.body = plan.Text
	}
	m.overlay, m.textTop = nil, 0
	return m.start(plan)
}

func (*paramForm) screen() *keys.Screen { return keys.ParameterForm }

func (f *paramForm) view(m *Model, w, h int) []string {
	var lines []string
	column := 0
	for _, p := range f.entry.scenario.Params {
		column = max(column, min(look.Width(p.Name), 24))
	}
	from, to := 0, 0 // line range of the focused field
	reported := map[*mistake.Error]bool{}
	for i, p := range f.entry.scenario.Params {
		if i == f.focus {
			from = len(lines)
		}
		name := m.look.Fit(p.Name, column) + " = "
		room := w - 6 - look.Width(name)
		if i == f.focus {
			value := f.fields[i].View(m.look, room)
			if f.choices(i) != nil {
				value = m.look.Cut(m.look.Signs.ToLeft+" "+f.fields[i].String()+" "+m.look.Signs.ToRight, room)
			}
			lines = append(lines, m.look.Paint(look.Focus, m.look.Signs.Point)+" "+m.look.Paint(look.Key, name)+value)
		} else {
			lines = append(lines, "  "+name+m.look.Cut(f.fields[i].String(), room))
		}
		for _, line := range look.Wrap(paramLabel(p)+messages.T("param", "allowed", p.DisplayAllowed(), "default", formatValue(p.Default)), w-8) {
			lines = append(lines, "    "+m.look.Paint(look.Faint, line))
		}
		for _, e := range f.errs {
			if e.Param == p.Name {
				reported[e] = true
				lines = append(lines, m.errorLines(e.Message(), w-4)...)
			}
		}
		if i == f.focus {
			to = len(lines)
		}
	}
	for _, e := range f.errs {
		if !reported[e] {
			lines = append(lines, m.errorLines(i18n.ErrorText(e), w-4)...)
			to = len(lines)
		}
	}
	// Scroll so that the focused field is visible.
	top := max(0, min(to-boxCapacity(h), from))
	return m.box(messages.T("form", "title", i18n.Text(f.entry.scenario.Title)), lines[top:], w, h)
}

// paramLabel returns a parameter's description, formatted to precede its allowed values.
func paramLabel(p scenarios.Param) string {
	if p.About == "" {
		return ""
	}
	return i18n.WithLabel(i18n.Text(p.About), "")
}

// errorLines renders an error message, wrapped to w cells.
func (m *Model) errorLines(err string, w int) []string {
	var lines []string
	for part := range strings.SplitSeq(err, "\n") {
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

// formatValue formats a parameter value as the user would type it.
func formatValue(v any) string {
	if d, ok := v.(time.Duration); ok {
		return fault.Duration(d)
	}
	return fmt.Sprint(v)
}
