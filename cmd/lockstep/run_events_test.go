package main

import (
	"context"
	"slices"
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func TestSimulationsForSummary(t *testing.T) {
	tier.Slow(t)
	for _, tt := range []struct {
		name, lesson, clients, servers string
		want                           []bool // whether each simulation keeps its events
	}{
		{"a promise needs the events", "queue", "1000", "1", []bool{true}},
		{"nothing needs the events", "herd", "10", "1", []bool{false}},
		{"too many clients", "queue", "2000", "1", []bool{false}},
		{"longer than expected", "queue", "1500", "3", []bool{true, false}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			lesson, err := scenarios.Lesson(tt.lesson)
			if err != nil {
				t.Fatal(err)
			}
			plan, err := lesson.Bind(map[string]string{"n": tt.clients, "servers": tt.servers})
			if err != nil {
				t.Fatal(err)
			}
			flags := runFlags{target: new(backend.Target)}
			var got []bool
			run := func(ctx context.Context, p *scenarios.Plan, keep bool, progress ...func(int)) (*scenarios.Result, scenarios.Backend, error) {
				got = append(got, keep)
				return flags.runPlan(ctx, p, keep, progress...)
			}
			result, b, err := simulateForSummary(t.Context(), run, plan, "json")
			if err != nil {
				t.Fatal(err)
			}
			defer b.Close()
			if !result.OK() {
				t.Error("the run does not meet its expectations")
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("the simulations kept their events: %v, want %v", got, tt.want)
			}
		})
	}
}
