// Package terminal runs a Bubble Tea model in the terminal, and has the few things that Bubble Tea leaves undone. It
// restores the terminal however the model ends: by quitting, by a signal, by a panic, or by an interrupt while it hangs.
package terminal

import (
	"cmp"
	"context"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
)

// An Exit says how a model's run ended.
type Exit struct {
	Err error // nil if the model quit by itself
	// Abandoned is true if the model is stuck or has panicked. Another goroutine may still be using it.
	Abandoned bool
}

// NotSuspended is the message that follows a [tea.Suspend] that had no effect, because no shell could resume the program.
type NotSuspended struct{}

// WideLines is the message that says that line-drawing characters take two cells, as in some terminals for East Asian text.
type WideLines struct{}

// Options configures [Run].
type Options struct {
	Profile colorprofile.Profile
	// MeasuresLines asks for the width of a line-drawing character. It sends one, so it does not suit an ASCII terminal.
	MeasuresLines bool
}

// Run runs a model until it quits or the context is canceled. The model's Update must change it in place. Signals must
// arrive through the context, apart from SIGTSTP.
//
// Run queries the terminal, but does not wait for it. If the terminal answers, the model receives a
// [tea.BackgroundColorMsg], and possibly [WideLines].
func Run(ctx context.Context, model tea.Model, opts Options) Exit {
	w := &watchdog{model: model}
	in := &input{Model: w, awaitsWidth: opts.MeasuresLines}
	p := tea.NewProgram(in, tea.WithContext(ctx), tea.WithColorProfile(opts.Profile), tea.WithoutSignalHandler(),
		tea.WithFilter(replaceSuspend))
	release := catchStops(p)
	defer release()
	_, err := p.Run()
	return Exit{cmp.Or(w.err, err), w.isLate}
}
