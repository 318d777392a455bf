package check

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// The property [scenarios.NoHerd] concerns notifications and time, which the search does not keep. It is therefore
// tested in one timed run: clients queue up during a long hold, and then take the lock in turn.
const (
	arrivalInterval = 20 * time.Millisecond
	longHold        = 20 * time.Second // a watch with a longer timeout is a precaution rather than polling
	shortHold       = 200 * time.Millisecond
)

// findHerd records in out a run in which a release wakes several waiters, or in which a waiter polls.
func (out *LockVerdict) findHerd(ctx context.Context, p *scenarios.Plan) error {
	p = queueingPlan(p)
	arrivals := slices.Clip(p.Script)
	p.Script = append(arrivals, scenarios.ScriptStep{Kind: scenarios.Wait, For: time.Minute})
	run, err := scenarios.Record(ctx, p, 0, nil, nil)
	if err != nil {
		return err
	}
	found, ok := needlessWakeup(run)
	if !ok {
		if run.Stopped != nil {
			out.addDoubt(i18n.ErrorText(run.Stopped))
		}
		return nil
	}
	// End the counterexample once the woken clients have reacted.
	rest := time.Duration(run.Trace.Cursor().At(found.Event).At) + arrivalInterval - time.Duration(len(p.Processes))*arrivalInterval
	script := append(arrivals, scenarios.ScriptStep{Kind: scenarios.Wait, For: max(rest, arrivalInterval)})
	f := wakeupFinding(found)
	f.steps = len(script)
	p.Promises.NoHerd = true
	if f.recordScript(ctx, p, script, 0) == nil {
		out.addDoubt(msg.T("doubt.unrecorded", "violation", f.describe(messagesFor(p))))
		return ctx.Err()
	}
	out.setScriptFailure(f, p, scenarios.NoHerd)
	return nil
}

// queueingPlan returns a plan whose script starts enough clients for three of them to wait.
func queueingPlan(p *scenarios.Plan) *scenarios.Plan {
	acquire, release := firstRound(p)
	job := func(hold time.Duration) [][]scenarios.JobTask {
		return [][]scenarios.JobTask{{acquire, {Does: "hold", For: hold}, release}}
	}
	hold := longHold
	if serviceOf(p).Leases {
		hold = min(hold, p.World.Redis.Lease/2)
	}
	holders := slices.Repeat(job(hold), max(1, ContendingClients(p)-1))
	p = unscripted(standalonePlan(p), append(holders, slices.Repeat(job(shortHold), 3)...)...)
	p.Script = nil
	for _, name := range p.Processes {
		p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Start, Targets: []string{name}},
			scenarios.ScriptStep{Kind: scenarios.Wait, For: arrivalInterval})
	}
	return p
}

// wakeupFinding returns the checker's form of a finding about a herd or about polling.
func wakeupFinding(found findings.Finding) *Counterexample {
	if found.Kind == findings.Polling {
		cause := gradeText.T("polling", "who", found.Client(), "request", story.Operation(found.Text))
		return &Counterexample{Kind: TooManyRequests, symptom: polling, client: found.Client(), interference: cause}
	}
	waiters := found.Clients[1:]
	cause := gradeText.T("herd", "holder", found.Client(), "waiters", i18n.List(waiters))
	return &Counterexample{Kind: TooManyRequests, symptom: herd, client: waiters[1], interference: cause}
}
