package backend

import (
	"cmp"
	"context"

	"lockstep/internal/backend/realclock"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
)

// repeat performs the actions of a simulated run on the real clock, and returns the real run with its verdict.
func (t *Target) repeat(ctx context.Context, rec *scenarios.Recording) (*scenarios.Recording, error) {
	replay, err := realclock.Prepare(ctx, rec)
	if err != nil {
		return nil, err
	}
	p := replay.Plan
	if err := t.checkEnsemble(p); err != nil {
		return nil, err
	}
	b, err := t.openReal(ctx, p, p.Setup(rec.Seed, true))
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	defer func() {
		if err := b.Close(); err != nil {
			t.logf("%v", err)
		}
	}()
	server := t.serverName(ctx, p)
	if !t.Existing() {
		t.logf("%s", messages.T("repeating", "seconds", int(replay.Duration().Seconds())))
	}
	return replay.Run(ctx, b, server, t.Progress)
}

// CheckReplay returns an error if a run needs a timed replay on other servers than the target's. It contacts no server.
func (t *Target) CheckReplay(ctx context.Context, rec *scenarios.Recording) error {
	if t.auto || !realclock.Applies(rec) {
		return nil
	}
	_, p, err := rec.Schedule(ctx)
	if err != nil {
		return err
	}
	return cmp.Or(t.checkEnsemble(p), t.CheckPlan(p))
}

// checkEnsemble returns an [*replayable.Refusal] if the plan's faults name servers that the target does not have, or must not harm.
func (t *Target) checkEnsemble(p *scenarios.Plan) error {
	namesServers := p.BreaksServers() || targetsServerLink(p, p.Script)
	switch {
	case !UsesEnsemble(p), !namesServers:
		return nil
	case t.Existing():
		return replayable.Refuse(replayable.ExistingEnsemble)
	case t.shapeFor(p).servers != p.World.Servers:
		return replayable.Refuse(replayable.EnsembleSize, "servers", p.World.Servers)
	}
	return nil
}
