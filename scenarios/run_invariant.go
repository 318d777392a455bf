package scenarios

import (
	"fmt"
	"slices"

	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace"
)

// Invariant is an invariant: an expression that must hold between any two steps of a run. A scenario lists its invariants under
// the key "always".
type Invariant struct {
	Expectation
	Who []string // the clients that the expression refers to
}

// ClientState is the current state of a client, as exposed to expressions.
type ClientState struct {
	Phase   string `expr:"phase"`
	View    string `expr:"view"`
	Holds   bool   `expr:"holds"`
	Waits   bool   `expr:"waits"`
	Crashed bool   `expr:"crashed"`
}

// ClientStateOf returns the state of p as exposed to expressions.
func ClientStateOf(p trace.Proc) ClientState {
	return ClientState{p.Phase.String(), p.ConnState.String(), p.IsHolder(), p.Waits(), p.Health == trace.Crashed}
}

// Holds evaluates the invariant. The states correspond to the clients in Who, in order.
func (inv *Invariant) Holds(states []ClientState) (bool, error) {
	env := map[string]any{}
	for i, name := range inv.Who {
		env[name] = states[i]
	}
	ok, _, err := inv.Eval(env)
	return ok, err
}

// Selects reports whether the invariant may depend on a field of [ClientState], given by its name in expressions.
func (inv *Invariant) Selects(field string) bool { return inv.formula.MayRead(field, inv.Who) }

// invariants compiles the "always" section.
func (b *binder) invariants(n *yamltree.Node) {
	samples := map[string]any{}
	for _, name := range b.plan.Processes {
		samples[name] = ClientState{}
	}
	in := expression.Scope{Values: samples, Fallback: b.plan.Params, Missing: b.missing, Incomplete: b.clientsUnknown,
		Clients: b.plan.Processes, Results: resultNames, ResultHint: "a client's .phase, .view, .holds, .waits or .crashed"}
	for _, item := range b.list(n, "expressions that must always be true") {
		e := b.expectation(item, in)
		if e == nil {
			continue
		}
		inv := Invariant{Expectation: *e}
		for _, name := range e.formula.Names {
			if slices.Contains(b.plan.Processes, name) {
				inv.Who = append(inv.Who, name)
			}
		}
		b.plan.Invariants = append(b.plan.Invariants, inv)
	}
}

// An invariantMonitor tracks an [Invariant] during a run.
type invariantMonitor struct {
	*Invariant
	states     []ClientState // client states at the last evaluation; nil before the first
	violated   bool
	falseAfter int // number of events when it became false; 0 if it has not, or could not be evaluated
}

// The text and the value of the expectation of an invariant. Released trace files store them in this form.
const (
	invariantPrefix      = "always "
	falseInvariantFormat = "false at %v s, after event %d"
)

// checkInvariants records a failure for each invariant that has become false or cannot be evaluated. After the first
// call, it evaluates an invariant only when the state of a client that it refers to has changed.
func (r *scriptRunner) checkInvariants() {
	for i := range r.invariants {
		m := &r.invariants[i]
		if m.violated || !m.refresh(r.backend.Trace()) {
			continue
		}
		ok, err := m.Holds(m.states)
		if ok {
			continue
		}
		got := fmt.Sprintf(falseInvariantFormat, r.backend.Trace().End(), r.backend.Trace().Len())
		if err != nil {
			got = err.Error()
		} else {
			m.falseAfter = r.backend.Trace().Len()
		}
		m.violated = true
		r.addOutcome(m.Pos, m.result(false, got))
	}
}

// refresh updates the client states from t. It returns true on the first call and whenever a state has changed, in
// which case the invariant must be evaluated.
func (m *invariantMonitor) refresh(t *trace.Trace) bool {
	changed := m.states == nil
	if changed {
		m.states = make([]ClientState, len(m.Who))
	}
	for i, name := range m.Who {
		n, _ := t.NodeNamed(name)
		if state := ClientStateOf(t.Head().Procs[n]); state != m.states[i] {
			m.states[i], changed = state, true
		}
	}
	return changed
}

func (inv *Invariant) result(ok bool, got any) ExpectationResult {
	return ExpectationResult{invariantPrefix + inv.Text, ok, got, inv.Pos.Line}
}
