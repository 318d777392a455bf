package facts

import (
	"context"

	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/scenarios"
)

// releaseBars returns the chart for the summary of a run, or nil if the run is not about its cost.
func releaseBars(ctx context.Context, rec *scenarios.Recording) (*svg.Film, error) {
	const height = 190
	if !releasecost.Summarizes(rec) {
		return nil, nil
	}
	costs, err := releasecost.Of(ctx, rec.Trace)
	if err != nil {
		return nil, err
	}
	// On a scale of its own, a cheap lock would fill the chart. A herd sends two requests for each waiter.
	herd := 2 * (len(costs.Bars) - 1)
	bars := svg.ReleaseBars{Run: costs, Scale: max(releasecost.Scale(costs), herd)}
	return svg.FilmOf(bars.Draw(svg.Narrow, height)), nil
}
