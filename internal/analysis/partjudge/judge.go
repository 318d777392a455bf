package partjudge

import (
	"slices"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// An Intent is what the steps of a part mean to do to the lock.
type Intent struct {
	Faults []fault.Fault // without the recoveries
	Holder string        // the client that holds the lock at the first fault, or ""

	LateWriter string // the client that writes after it has lost the lock, or ""

	Quitter  string        // the client that gives up waiting, or ""
	Patience time.Duration // the shortest timeout of its acquires
}

// A Stop is a step at which the script could not go on.
type Stop struct {
	Step   string // as the script writes it
	Client string // that the step waited for, or ""
}

// Judge returns the outcome of the part that starts at run.From. stop is nil if every step was executed.
func Judge(run findings.Run, intent Intent, stop *Stop) (PartOutcome, Reason) {
	if !run.Trace.Kept() {
		return NotTested, Reason{Kind: EventsDiscarded}
	}
	index := history.Read(run.Trace)
	p := &part{Run: index, report: findings.OfIndexed(run, index), intent: intent, from: run.From, stop: stop}
	if found := p.failures(); len(found) > 0 {
		first := slices.MinFunc(found, func(a, b Reason) int { return a.Event - b.Event })
		if faultEvent := p.firstFaultEvent(); faultEvent == traceindex.Never || first.Event < faultEvent {
			return NotTested, first
		}
		return failures[found[0].Kind], found[0]
	}
	if p.stop != nil {
		return Unfinished, p.whyStopped()
	}
	if reason, isFalse := p.falsePremise(); isFalse {
		return NotTested, reason
	}
	return p.evidence()
}

// A part is the end of a run, with what the script meant it to show.
type part struct {
	*history.Run
	report *findings.Report
	intent Intent
	from   int
	stop   *Stop
}

// injection returns the event of the part that injects one of its faults, or nil.
func (p *part) injection(f fault.Fault) *trace.Event {
	target := p.Trace.Lookup(f.Node) // none for a selector such as "leader"
	for i, e := range p.Faults {
		isTarget := target == trace.NoNode || e.Node == target || e.Peer == target
		if e.N >= p.from && e.Fault == f.Kind && isTarget {
			return &p.Faults[i]
		}
	}
	return nil
}

// loss returns the first message that an injected drop has lost, or nil.
func (p *part) loss(drop *trace.Event) *trace.Event {
	for i, e := range p.LostMessages {
		isRequest := drop.Fault == fault.DropRequest && e.Msg.Class == trace.Request && e.Peer == drop.Node
		isReply := drop.Fault == fault.DropReply && e.Msg.Class == trace.Reply && e.Node == drop.Node
		operation := p.Trace.FaultOf(drop).Operation
		isOperation := operation == "" || operation == e.Msg.Op.String()
		if e.N > drop.N && isOperation && (isRequest || isReply) {
			return &p.LostMessages[i]
		}
	}
	return nil
}

// AimsAtZnode reports whether a fault of a part is meant for the reply to the request that creates the lock's own znode.
func AimsAtZnode(f fault.Fault) bool {
	return f.Kind == fault.DropReply && f.Operation == trace.Create.String()
}

// firstFaultEvent returns the event at which the first of the part's faults took effect, or [traceindex.Never]. A part
// without a fault tests the lock from its start.
func (p *part) firstFaultEvent() int {
	if len(p.intent.Faults) == 0 && p.intent.Quitter == "" {
		return p.from
	}
	var events []int
	for _, f := range p.intent.Faults {
		e := p.injection(f)
		if e != nil && f.Kind.IsDrop() {
			e = p.loss(e)
		}
		if e != nil {
			events = append(events, e.N)
		}
	}
	if a, timeout := p.timedOut(); a != nil {
		events = append(events, timeout)
	}
	if len(events) == 0 {
		return traceindex.Never
	}
	return slices.Min(events)
}

// timedOut returns the quitter's attempt that was still running at its timeout, and the first event at or after that. The attempt
// is nil if there is none.
func (p *part) timedOut() (*traceindex.Attempt, int) {
	for _, a := range p.Attempts {
		last := a.End
		if last == traceindex.Never {
			last = p.Trace.Len() - 1
		}
		if a.Client != p.Trace.Lookup(p.intent.Quitter) || last < p.from {
			continue
		}
		deadline := p.Event(a.Start).At.Add(p.intent.Patience)
		for n := a.Start; n <= last; n++ {
			if p.Event(n).At >= deadline {
				return a, n
			}
		}
	}
	return nil, traceindex.Never
}

// whyStopped explains a stop that no failure of the lock accounts for.
func (p *part) whyStopped() Reason {
	for n, proc := range p.Trace.Head().Procs {
		if proc.Phase == trace.Releasing && proc.Health == trace.Alive {
			return Reason{Kind: StillReleasing, Client: p.Trace.Name(trace.Node(n))}
		}
	}
	return Reason{Kind: ScriptStopped, Detail: p.stop.Step}
}
