package overviewscreen

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/service"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/loading"
)

// A Source says where one run of an overview is recorded.
type Source struct {
	Plan *scenarios.Plan
	// Start starts the run on real servers of its own, which stop ends. If it is nil, the run is simulated.
	Start func(context.Context) (run *scenarios.BackgroundRun, stop func(), err error)
	// Missing says how to install the real servers of a simulated run. It may be nil.
	Missing error
}

// Recorded reports that a [Recorder] has finished, and that its servers have stopped.
type Recorded struct {
	Runs    []*scenarios.Recording
	Missing map[*scenarios.Recording]error // see [Options]
	Err     error                          // the first failure, or context.Canceled
}

// A Recorder is the progress screen that records all runs of an overview at the same time.
type Recorder struct {
	Typed loading.TypeAhead

	sources []Source
	stages  []atomic.Value // the message key of each run's progress
	seed    uint64
	ctx     context.Context
	cancel  context.CancelCauseFunc
	result  func() Recorded // records the runs once, and waits for them
	started time.Time
	look    *look.Look
	help    help.Sheet
	w, h    int
}

type recorderTick struct{}

// NewRecorder returns a screen that starts to record when Init is called. The caller must call Close.
func NewRecorder(ctx context.Context, sources []Source, seed uint64, l *look.Look) *Recorder {
	r := &Recorder{sources: sources, stages: make([]atomic.Value, len(sources)), seed: seed, started: time.Now(), look: l}
	r.ctx, r.cancel = context.WithCancelCause(ctx)
	r.result = sync.OnceValue(r.recordAll)
	for i := range r.stages {
		r.stages[i].Store("recording.starting")
	}
	return r
}

// Init starts the runs.
func (r *Recorder) Init() tea.Cmd {
	return tea.Batch(func() tea.Msg { return r.result() }, scheduleTick())
}

// Close cancels the runs, and waits until their servers have stopped.
func (r *Recorder) Close() {
	r.cancel(nil)
	r.result()
}

func scheduleTick() tea.Cmd {
	return tea.Tick(250*time.Millisecond, func(time.Time) tea.Msg { return recorderTick{} })
}

func (r *Recorder) recordAll() Recorded {
	runs := make([]*scenarios.Recording, len(r.sources))
	var all sync.WaitGroup
	for i := range runs {
		all.Go(func() {
			var err error
			if runs[i], err = r.record(r.sources[i], &r.stages[i]); err != nil {
				r.cancel(err)
			}
		})
	}
	all.Wait()
	if err := context.Cause(r.ctx); err != nil {
		return Recorded{Err: err}
	}
	missing := map[*scenarios.Recording]error{}
	for i, rec := range runs {
		missing[rec] = r.sources[i].Missing
	}
	return Recorded{Runs: runs, Missing: missing}
}

func (r *Recorder) record(s Source, stage *atomic.Value) (*scenarios.Recording, error) {
	if s.Start == nil {
		stage.Store("simulated")
		return scenarios.Record(r.ctx, s.Plan, r.seed, nil, nil)
	}
	run, stop, err := s.Start(r.ctx)
	if err != nil {
		return nil, err
	}
	stage.Store("recording.running")
	<-run.Done()
	rec, _, err := run.Look()
	stage.Store("recording.stopping")
	stop()
	if err == nil {
		stage.Store("recording.done")
	}
	return rec, err
}

// Busy returns true, so that Ctrl-C cancels the runs instead of quitting.
func (r *Recorder) Busy() bool { return true }

// SetSize sets the size of the screen in cells.
func (r *Recorder) SetSize(w, h int) { r.w, r.h = max(0, w), max(0, h) }

// Update handles a message.
func (r *Recorder) Update(message tea.Msg) tea.Cmd {
	if r.help.Update(message, keys.Waiting) || r.Typed.Keep(message) {
		return nil
	}
	if loading.Cancels(message) {
		r.cancel(nil)
	}
	if _, ok := message.(recorderTick); ok {
		return scheduleTick()
	}
	return nil
}

// View renders the screen.
func (r *Recorder) View() string {
	wrap := func(role look.Role, text string) []string {
		return look.Indent(r.look.Wrap(role, r.look.Transliterate(text), max(1, r.w-2)))
	}
	lines := []string{""}
	for i, s := range r.sources {
		stage := msg.T(r.stages[i].Load().(string))
		if s.Missing != nil {
			stage = describeMissing(s.Missing)
		}
		lines = append(lines, wrap(look.Normal, i18n.WithLabel(serviceName(s.Plan), stage))...)
	}
	lines = append(lines, "")
	lines = append(lines, wrap(look.Faint, msg.T("recording.explanation"))...)
	status := msg.T("recording", "time", i18n.Display.T("seconds", "n", int(time.Since(r.started).Seconds())))
	return help.WaitScreen(r.look, &r.help, keys.Waiting, i18n.Text(r.sources[0].Plan.Scenario.Title), status, r.w, r.h, lines...)
}

func serviceName(p *scenarios.Plan) string {
	return msg.For(service.Of(p.Recipe.On).Messages).T("service")
}
