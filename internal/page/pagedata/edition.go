package pagedata

import (
	"lockstep/internal/presentation/caveat"
	"lockstep/scenarios"
)

// newerLink returns the link to the latest edition of a simulated run's lesson, or "" if the run is not of a former edition.
func newerLink(rec *scenarios.Recording) (string, error) {
	if rec.Real() || !caveat.HasNewerEdition(rec.Plan.Scenario) {
		return "", nil
	}
	latest, err := caveat.NewerEdition(rec.Plan)
	if err != nil {
		return "", err
	}
	return latest.Link()
}
