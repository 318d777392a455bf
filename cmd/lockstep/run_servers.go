package main

import (
	"context"

	"lockstep/internal/backend"
	"lockstep/scenarios"
)

// serversLines says which real servers performed a run, because nothing else in a summary tells it from a simulated one. It
// returns nil for a simulated run. A real run must be the target's latest, unless it comes from a trace file.
func serversLines(ctx context.Context, target *backend.Target, run *scenarios.FinishedRun) []string {
	switch {
	case !run.Real(), run.Captured(): // the title of a capture says what it is
		return nil
	case target != nil && target.Real():
		return []string{serversSentence(target.ServersOf(ctx, run))}
	case run.Result.Verdict != nil: // which names the server
		return nil
	}
	if version := run.Result.ServerVersion; version != "" {
		return []string{runText.T("servers.saved.version", "server", version)}
	}
	return []string{runText.T("servers.saved", "service", backend.ServiceName(run.Plan))}
}

func serversSentence(s backend.Servers) string {
	switch {
	case s.Address != "": // not called real, because it may be that of "lockstep serve"
		return runText.T("servers.existing", "server", s.Name, "address", s.Address)
	case s.Sentinels > 0:
		return runText.N("servers.sentinels", s.Started, "server", s.Name, "sentinels", runText.N("sentinels", s.Sentinels))
	}
	return runText.N("servers.started", s.Started, "server", s.Name)
}
