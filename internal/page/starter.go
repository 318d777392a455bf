package page

import (
	"context"
	"encoding/json"

	"lockstep/internal/page/pagedata"
	"lockstep/internal/page/simulator"
)

// A starter is the part of the simulator's response to an "editor" request that a page needs to find an exercise's code.
// The page embeds it, and shows that code while the simulator loads.
type starter struct {
	Name      string   `json:"name"`
	Former    []string `json:"former"`
	Original  string   `json:"original"`
	Continues string   `json:"continues,omitempty"`
}

// starterJSON returns the starter of a run's exercise, or null if it has none.
func starterJSON(ctx context.Context, r *pagedata.Run) (string, error) {
	if r.Exercise == nil {
		return "null", nil
	}
	request, err := json.Marshal(simulator.Request{Ask: "editor", Link: r.Link})
	if err != nil {
		return "", err
	}
	var s starter
	if err := json.Unmarshal(new(simulator.Simulator).Handle(ctx, request), &s); err != nil {
		return "", err
	}
	if s.Name == "" { // the request has failed, which the page reports when it repeats it
		return "null", nil
	}
	data, err := json.Marshal(s)
	return string(data), err
}
