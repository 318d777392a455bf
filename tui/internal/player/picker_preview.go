package player

import (
	"context"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
)

// previewMsg delivers the preview of a move to the picker that asked for it.
type previewMsg struct {
	ctx    context.Context // canceled once another entry is selected
	picker *picker
	text   string
}

func (msg previewMsg) show() {
	if msg.ctx.Err() == nil {
		msg.picker.outcome = msg.text
	}
}

// startPreview runs the branch of the selected move in the background. The picker remains usable meanwhile.
func (p *picker) startPreview(src moveSource) tea.Cmd {
	preview := p.selected().preview
	if preview == nil || p.cancelPreview != nil {
		return nil
	}
	ctx, cancel := context.WithCancel(src.ctx)
	p.outcome, p.cancelPreview = format(src.look, "job.running"), cancel
	return func() tea.Msg {
		text, err := preview(ctx)
		if err != nil {
			text = i18n.ErrorText(err)
		}
		return previewMsg{ctx, p, text}
	}
}

// clearPreview hides the preview, and cancels it if it is still running.
func (p *picker) clearPreview() {
	p.outcome = ""
	if p.cancelPreview != nil {
		p.cancelPreview()
		p.cancelPreview = nil
	}
}
