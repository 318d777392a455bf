package player

import (
	"context"

	tea "github.com/charmbracelet/bubbletea"
)

// previewMsg delivers the preview of a fault to the picker that asked for it.
type previewMsg struct {
	ctx    context.Context // canceled once another fault is selected
	picker *faultPicker
	text   string
}

func (msg previewMsg) show() {
	if msg.ctx.Err() == nil {
		msg.picker.outcome = msg.text
	}
}

// startPreview runs the branch of the selected fault in the background. The picker remains usable meanwhile.
func (p *faultPicker) startPreview(m *Model) tea.Cmd {
	if p.preview == nil || p.outcome != "" {
		return nil
	}
	ctx, cancel := context.WithCancel(m.opts.Context)
	p.outcome, p.cancelPreview = m.format("job.running"), cancel
	f := p.selected()
	return func() tea.Msg {
		text, err := p.preview(ctx, f)
		if err != nil {
			text = err.Error()
		}
		return previewMsg{ctx, p, text}
	}
}

// clearPreview hides the preview, and cancels it if it is still running.
func (p *faultPicker) clearPreview() {
	p.outcome = ""
	if p.cancelPreview != nil {
		p.cancelPreview()
	}
}
