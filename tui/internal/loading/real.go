package loading

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
	"lockstep/tui/internal/help"
)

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
