package pagedata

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
	bars := svg.ReleaseBars{Run: costs, Scale: releasecost.Scale(costs, costs.Reference())}
	return svg.FilmOf(bars.Draw(svg.Narrow, height)), nil
}
