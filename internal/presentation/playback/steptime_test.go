package playback

import (
	"testing"

	"lockstep/scenarios"
	"lockstep/trace"
)

func TestStepWithEarlyFaultShowsRange(t *testing.T) {
	s, err := scenarios.Parse("cut.yaml", []byte(`
title: Cut
chapter: Tests
goal: A partition starts early in a long step.
world: {timeout: 12s}
lock: queue
processes: 2
script: [{start: c1}, {wait: 9s}, {cut: c1}, {start: c2}, {wait: 6s}]
`))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	c, cut := rec.Trace.Cursor(), 0
	for c.At(cut).Kind != trace.Fault {
		cut++
	}
	last := rec.Trace.Len()
	for _, test := range []struct {
		from, end int
		want      string
	}{
		{0, 0, "0.000"},
		{cut, cut + 1, "9.000"},
		{cut + 1, cut + 1, "9.000"},
		{cut, last, "9.000–" + c.At(last-1).At.String()},
	} {
		if got := StepTime(c, test.from, test.end); got != test.want {
			t.Errorf("Format(%d, %d) = %q, want %q", test.from, test.end, got, test.want)
		}
	}
}
