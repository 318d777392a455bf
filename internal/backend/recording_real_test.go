package backend_test

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/repotest/fixture"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A waiter can be told to give up, and narration tells that order from a timeout.
func testGiveUpOnRealServers(t *testing.T, e *ensemble.Ensemble) {
	p := fixture.Plan(t, `
title: T
chapter: C
goal: G
lock: queue
processes: {c1: {}, c2: {}, c3: {}, c4: {give_up: 300ms}}
world: {timeout: 4s, tick: 500ms}
script: [{start: c1}, {until: c1 holds}, {start: c2}, {until: c2 waits}, {start: c3}, {until: c3 waits},
  {start: c4}, {until: c4 failed}, {give up: c2}, {until: c2 idle},
  {release: c1}, {until: c3 holds}, {release: c3}]
expect: ['acquired == ["c1", "c3"]']
`)
	w := newRealBackend(t, p, e)
	if result, err := scenarios.Run(t.Context(), p, w, 1); err != nil || !result.OK() {
		t.Errorf("got %+v and the error %v", result, err)
	}
	var timeouts, want []string
	for c := w.Trace().Cursor(); ; {
		event, ok := c.Next()
		if !ok {
			break
		}
		if event.Kind == trace.Wait && w.Trace().Name(event.Node) == "c4" { // on a slow machine, its time can be up before it waits
			want = []string{"c4"}
		}
		for _, change := range event.Changes {
			if p, ok := change.(*trace.ProcChange); ok && p.Old.Waiting && !p.New.Waiting && p.Node != event.Node {
				t.Errorf("the wait of %s ends in event %d of %s", w.Trace().Name(p.Node), event.N, w.Trace().Name(event.Node))
			}
		}
		for _, f := range fact.Step(c, c.N()-1, 0, nil) {
			if f.Kind == fact.WaitTimesOut {
				timeouts = append(timeouts, w.Trace().Name(f.Who[0]))
			}
		}
	}
	if !slices.Equal(timeouts, want) {
		t.Errorf("narration reports timeouts of %v, want %v", timeouts, want)
	}
}

// A run on real servers survives a round trip through a trace file.
func testSavedRealRun(t *testing.T, e *ensemble.Ensemble) {
	for lesson, values := range map[string]map[string]string{
		"queue": {"n": "5"}, "crash-ephemeral": {"timeout": "2s", "tick": "500ms"}, "session-expiry": {"timeout": "2s", "tick": "500ms"},
	} {
		p := bindLesson(t, lesson, values)
		w := newRealBackend(t, p, e)
		result, err := scenarios.Run(t.Context(), p, w, 1)
		if err != nil {
			t.Fatal(err)
		}
		run := scenarios.NewRecording(p, result, w.Trace())
		var file bytes.Buffer
		if err := run.SaveTrace(&file); err != nil {
			t.Fatal(err)
		}
		t.Logf("%s: %d events, %d bytes", lesson, run.Trace.Len(), file.Len())
		opened, err := scenarios.OpenTrace(&file)
		if err != nil {
			t.Fatal(err)
		}
		if at, differ := trace.Difference(opened.Trace, run.Trace); differ {
			t.Errorf("%s: event %d differs", lesson, at)
		}
		if !reflect.DeepEqual(opened.Trace.Summary(), run.Trace.Summary()) || !reflect.DeepEqual(opened.Trace.Head(), run.Trace.Head()) {
			t.Errorf("%s: the summary or the final state differs", lesson)
		}
		got, _ := json.Marshal(opened.Result)
		want, _ := json.Marshal(run.Result)
		if !bytes.Equal(got, want) {
			t.Errorf("%s:\n got %s\nwant %s", lesson, got, want)
		}
		if err := opened.CheckEditable(); err == nil {
			t.Error("a run on real servers is not read-only")
		}
	}
}
