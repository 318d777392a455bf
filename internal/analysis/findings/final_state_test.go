package findings_test

import (
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/repotest/fixture"
	"lockstep/trace"
)

func TestFinalStates(t *testing.T) {
	rec := fixture.Record(t, "processes: {c1: null, c2: null, c3: null, c4: [acquire: {within: 1s}, release]}", "lock: queue",
		"script: [start: c1, until: c1 holds, start: c2, wait: 10ms, start: all, wait: 2s, crash: c3, stop: End.]")
	states := rec.Findings().FinalStates(rec.Trace)
	of := func(client string) findings.FinalState { return states[rec.Trace.Lookup(client)] }
	if s := of("c1"); s.Phase != trace.Holding || !s.IsRightfulHolder() {
		t.Errorf("the holder: %+v", s)
	}
	if s := of("c2"); s.Phase != trace.Acquiring || s.Outlook != findings.Queued || !s.IsWatching {
		t.Errorf("the waiter: %+v", s)
	}
	if s := of("c3"); s.Phase != trace.NotStarted || s.IsWatching {
		t.Errorf("the crashed client: %+v", s)
	}
	if s := of("c4"); s.Phase != trace.Failed || !s.GaveUp {
		t.Errorf("the client that timed out: %+v", s)
	}
}
