// Package fromtrace finds the cause of a failure in the trace of a run. It chooses the client and the moment, gathers the
// evidence, and asks package cause.
//
// The failure chooses the duties to examine: a leftover znode cannot explain two holders, and a wrong entry cannot explain
// a deadlock. Among the breaches that fit, the first one counts. A client is not blamed for entering, waiting or failing
// after its session has expired or an operator has deleted its znode, because no lock survives that. It is still blamed for
// a znode that it leaves behind, because every lock can avoid that, for what it does in a new session, and for entering
// after a reply has shown that its znode is gone.
package fromtrace

import (
	"cmp"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// A Failure is the symptom to explain.
type Failure struct {
	Kind   findings.Kind
	Client string // that waits, fails, is overtaken or is woken; "" if the symptom names none
	From   int    // the first event that can belong to the failure
}

// Find returns the cause of a failure, or the zero value if the trace shows none. The asides give the lines, and may be
// nil. Those of a recipe that reports its values allow the most causes.
//
// On services other than ZooKeeper, it finds only what is wrong with fencing tokens.
func Find(t *trace.Trace, asides []recipelog.Aside, f Failure) cause.Cause {
	if !t.Kept() || t.Len() == 0 {
		return cause.Cause{}
	}
	if !servicetraits.Of(t).Tree {
		if f.Kind == findings.LostUpdate || f.Kind == findings.TokenOrder {
			return read(t, asides).explainToken(f)
		}
		return cause.Cause{}
	}
	r := read(t, asides)
	client := r.Trace.Lookup(f.Client)
	switch f.Kind {
	case findings.Exclusion:
		return cmp.Or(r.explainOverlap(f.From), r.explainIgnoredRemoval(f.From))
	case findings.LostUpdate, findings.TokenOrder:
		return cmp.Or(r.explainOverlap(f.From), r.explainToken(f))
	case findings.Progress, findings.LockedOut:
		return r.unlessAboutTurnCounter(r.explainBlock(client))
	case findings.RuntimeError:
		return cmp.Or(r.explainHaltAfterExpiry(), r.explainError(client, f.From))
	case findings.Error:
		return r.explainError(client, f.From)
	case findings.Leak:
		return r.explainLeak(client)
	case findings.FIFO:
		return r.explainOvertaking(client)
	case findings.Wakeup:
		return r.explainMissedWakeup(client)
	case findings.Herd:
		return r.explainHerd(client)
	case findings.Polling:
		return r.explainPolling(client)
	}
	return cause.Cause{}
}
