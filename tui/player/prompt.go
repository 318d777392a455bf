package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/textedit"
	"lockstep/tui/look"
)

// prompt is an overlay that asks for a line of text.
type prompt struct {
	title       phrase
	description phrase
	errorText   string // why the previous input was rejected, or ""
	input       textedit.Line
	onSubmit    func(m *Model, text string) tea.Cmd
}

// newPrompt returns a prompt whose input initially contains text.
func newPrompt(title, description phrase, text string, onSubmit func(*Model, string) tea.Cmd) *prompt {
	const maxLength = 200
	return &prompt{title: title, description: description, input: textedit.NewLine(text, maxLength), onSubmit: onSubmit}
}

func (*prompt) screen() *keys.Screen { return keys.Prompt }

func (p *prompt) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	switch keys.Prompt.ActionOf(k.String()) {
	case keys.Back:
		m.closeOverlay()
		return nil
	case keys.Proceed:
		m.closeOverlay()
		return p.onSubmit(m, p.input.String())
	}
	p.input.Key(k)
	return nil
}

func (p *prompt) view(m *Model, w, h int) []string {
	inner := max(1, min(w-4, 60))
	lines := look.Wrap(p.description(), inner)
	lines = append(lines, m.look.Fit(m.look.Signs.Point+" "+p.input.View(m.look, inner-2), inner))
	if p.errorText != "" {
		lines = append(lines, m.look.Wrap(look.Bad, m.look.Signs.Fault+" "+p.errorText, inner)...)
	}
	return chrome.Frame(m.look, p.title(), lines, w, h)
}

// confirmDialog is an overlay that asks a yes-or-no question, usually before an irreversible action.
type confirmDialog struct {
	text      phrase
	onConfirm func(m *Model) tea.Cmd
	previous  overlay // overlay to restore if the user declines, or nil

	isAboutLeaving bool // Enter and q, which have asked to leave, also confirm
}

func (*confirmDialog) screen() *keys.Screen { return keys.YesOrNo }

func (d *confirmDialog) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	action := keys.YesOrNo.ActionOf(k.String())
	repeatsRequest := action == keys.Leave || keys.Summary.ActionOf(k.String()) == keys.Proceed
	if d.isAboutLeaving && repeatsRequest {
		action = keys.Yes
	}
	switch action {
	case keys.Yes:
		m.closeOverlay()
		return d.onConfirm(m)
	case keys.No, keys.Back, keys.Leave:
		m.overlay = d.previous
	}
	return nil
}

func (d *confirmDialog) view(m *Model, w, h int) []string {
	return chrome.Frame(m.look, m.format("title.sure"), look.Wrap(d.text(), max(1, min(w-4, 60))), w, h)
}
