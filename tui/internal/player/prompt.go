package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/textedit"
)

// prompt is an overlay that asks for a line of text.
type prompt struct {
	baseOverlay
	title       phrase
	description phrase
	errorText   string // why the previous input was rejected, or ""
	input       textedit.Line
	onSubmit    func(text string) tea.Cmd
}

// newPrompt returns a prompt whose input initially contains text.
func newPrompt(title, description phrase, text string, onSubmit func(string) tea.Cmd) *prompt {
	const maxLength = 200
	return &prompt{title: title, description: description, input: textedit.NewLine(text, maxLength), onSubmit: onSubmit}
}

func (*prompt) screen() *keys.Screen { return keys.Prompt }

func (p *prompt) handleKey(_ host, k tea.KeyPressMsg) request {
	switch keys.Prompt.ActionOf(k.String()) {
	case keys.Back:
		return dismiss{}
	case keys.Proceed:
		return inOrder{dismiss{}, callback(func() tea.Cmd { return p.onSubmit(p.input.String()) })}
	}
	p.input.Key(k)
	return nil
}

func (p *prompt) handlePaste(_ host, text string) request {
	p.input.Insert(text)
	return nil
}

func (p *prompt) view(from host, w, h int) []string {
	l := from.currentLook()
	inner := max(1, min(w-4, 60))
	lines := look.Wrap(p.description(), inner)
	lines = append(lines, l.Fit(l.Signs.Point+" "+p.input.View(l, inner-2), inner))
	if p.errorText != "" {
		lines = append(lines, l.Wrap(look.Bad, l.Signs.Fault+" "+p.errorText, inner)...)
	}
	return chrome.Frame(l, p.title(), lines, w, h)
}

// confirmDialog is an overlay that asks a yes-or-no question, usually before an irreversible action.
type confirmDialog struct {
	baseOverlay
	text  phrase
	ifYes func() request

	isAboutLeaving bool // Enter and q, which have asked to leave, also confirm
}

func (*confirmDialog) screen() *keys.Screen { return keys.YesOrNo }

func (d *confirmDialog) handleKey(_ host, k tea.KeyPressMsg) request {
	action := keys.YesOrNo.ActionOf(k.String())
	repeatsRequest := action == keys.Leave || keys.Summary.ActionOf(k.String()) == keys.Proceed
	if d.isAboutLeaving && repeatsRequest {
		action = keys.Yes
	}
	switch action {
	case keys.Yes:
		return inOrder{dismiss{}, d.ifYes()}
	case keys.No, keys.Back, keys.Leave:
		return dismiss{}
	}
	return nil
}

func (d *confirmDialog) view(from host, w, h int) []string {
	l := from.currentLook()
	return chrome.Frame(l, format(l, "title.sure"), look.Wrap(d.text(), max(1, min(w-4, 60))), w, h)
}
