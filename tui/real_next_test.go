package tui

import (
	"context"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestNextRunWithoutRealServersIsSimulated(t *testing.T) {
	rec := uitest.Record(t, "failover", "service", "zookeeper")
	result := *rec.Result
	result.Backend = "zk"
	opts := Options{NoQuiz: true, RealAccepts: backend.HasRealServers}
	opts.Real = func(context.Context, *scenarios.Plan, func(string)) (*scenarios.BackgroundRun, func(), error) {
		t.Error("the database was started on real servers")
		return nil, nil, context.Canceled
	}
	r := &replayedRun{snapshots: []*scenarios.Recording{scenarios.NewRecording(rec.Plan, &result, rec.Trace)}}
	r.driver = &driver{t, Watch(t.Context(), r, opts), false}
	r.send(tea.WindowSizeMsg{Width: 160, Height: 40})
	r.press("G", "service=database (simulated)", "service=redis")
	if r.shows("service=redis (simulated)") {
		t.Error("Redis is not offered on real servers")
	}
	r.press("enter", "service=database", "step 1/")
}
