// Package loading records a run in the background, reports its progress and lets the user cancel it.
package loading

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/keys"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
	"lockstep/tui/internal/help"
)

var msg = i18n.Area("tui")

// Done is the message sent when recording finishes, fails or is canceled. Of is the model that sent it.
type Done struct {
	Of  *Model
	Rec *scenarios.Recording // nil if Err is set
	Err error                // context.Canceled if recording was canceled
}

// Model records one run. It can also serve as a minimal progress screen.
type Model struct {
	Typed TypeAhead

	plan   *scenarios.Plan
	seed   uint64
	look   *look.Look
	ctx    context.Context
	cancel context.CancelCauseFunc
	events atomic.Int64
	help   help.Sheet
	w, h   int

	realRun *realRun // nil for a simulated run
}

// New returns a model that records plan when Init is called.
func New(ctx context.Context, plan *scenarios.Plan, seed uint64, l *look.Look) *Model {
	m := &Model{plan: plan, seed: seed, look: l}
	m.ctx, m.cancel = context.WithCancelCause(ctx)
	return m
}

type tick struct{ model *Model }

// scheduleTick schedules the next refresh of the event count. The interval is long enough for a short run to finish
// before the first refresh, which avoids flicker.
func (m *Model) scheduleTick() tea.Cmd {
	return tea.Tick(100*time.Millisecond, func(time.Time) tea.Msg { return tick{m} })
}

// Init starts the recording.
func (m *Model) Init() tea.Cmd { return tea.Batch(m.record, m.scheduleTick()) }

func (m *Model) record() tea.Msg {
	defer m.cancel(nil)
	rec, err := m.run()
	if errors.Is(err, context.Canceled) {
		err = context.Cause(m.ctx)
	}
	if err == nil {
		rec.Steps() // precompute the steps, which is slow for a long run
	}
	return Done{m, rec, err}
}

func (m *Model) run() (*scenarios.Recording, error) {
	if m.realRun != nil {
		return m.realRun.record(m.ctx, m.plan, m.realRun.report)
	}
	return scenarios.Record(m.ctx, m.plan, m.seed, nil, func(events int) { m.events.Store(int64(events)) })
}

// Cancel stops the recording. A [Done] message is still sent.
func (m *Model) Cancel() { m.cancel(context.Canceled) }

// Busy returns true, so that Ctrl-C cancels the recording instead of quitting.
func (m *Model) Busy() bool { return true }

// Update handles a message. It schedules the next refresh on a tick, cancels the recording if the user presses Esc,
// "q" or Ctrl-C, and keeps any other key.
func (m *Model) Update(msg tea.Msg) tea.Cmd {
	if m.help.Update(msg, keys.Waiting) || m.Typed.Keep(msg) {
		return nil
	}
	if Cancels(msg) {
		m.Cancel()
	}
	if t, ok := msg.(tick); ok && t.model == m && m.ctx.Err() == nil {
		return m.scheduleTick()
	}
	return nil
}

// Line returns a one-line progress message.
func (m *Model) Line() string {
	if m.realRun != nil {
		return m.realRun.line()
	}
	return msg.T("running", "events", story.Thousands(int(m.events.Load())))
}

// Warning returns lines of at most w cells that name a cheaper command, once the run has turned out to be large. The first is blank.
func (m *Model) Warning(w int) []string {
	if m.events.Load() < caveat.LargeRunEvents {
		return nil
	}
	text, command := caveat.LargeRunWarning(m.plan, m.seed)
	lines := append([]string{""}, look.Indent(m.look.Wrap(look.Voice, m.look.Transliterate(text), w-2))...)
	if command == "" {
		return lines
	}
	return append(lines, reflow.BreakCommand(cmdline.Current(), " "+termtext.EscapeLine(command), w)...)
}

// SetSize sets the size of the screen.
func (m *Model) SetSize(w, h int) { m.w, m.h = w, h }

// View renders the progress screen.
func (m *Model) View() string {
	return help.WaitScreen(m.look, &m.help, keys.Waiting, caveat.Title(m.plan), m.Line(), m.w, m.h, m.Warning(m.w)...)
}

// A RealRecorder runs a plan to its end on real servers. It passes their progress to report while they start, and then "".
type RealRecorder func(ctx context.Context, p *scenarios.Plan, report func(string)) (*scenarios.Recording, error)

// NewReal is like [New] for a run on real servers.
func NewReal(ctx context.Context, plan *scenarios.Plan, record RealRecorder, l *look.Look) *Model {
	m := New(ctx, plan, 0, l)
	m.realRun = &realRun{record: record, start: time.Now()}
	return m
}

// IsReal reports whether the run uses real servers.
func (m *Model) IsReal() bool { return m.realRun != nil }

type realRun struct {
	record RealRecorder
	start  time.Time
	status atomic.Value // the latest report, a string
}

func (r *realRun) report(text string) { r.status.Store(text) }

func (r *realRun) line() string {
	status, _ := r.status.Load().(string)
	return help.WithElapsed(cmp.Or(status, msg.T("running.real")), r.start)
}
