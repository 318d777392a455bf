package scenarios

import (
	"fmt"
	"slices"

	"lockstep/internal/service/account"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace"
)

// A Pick identifies a simulator step: the delivery of a message from From to Node or, if From is empty, a timer of
// Node.
type Pick struct{ Node, From string }

// NextStep, as the Node of a Pick, selects the step that is due first.
const NextStep = NextProcess

// String describes the pick, as in "take at c1 from zk".
func (p Pick) String() string {
	switch {
	case p.Node == NextStep:
		return "take " + NextStep
	case p.From == "":
		return "take at " + p.Node
	}
	return fmt.Sprintf("take at %s from %s", p.Node, p.From)
}

func (p Pick) notPendingError() error {
	switch {
	case p.Node == NextStep:
		return fmt.Errorf("%v: no message or timer is pending", p)
	case p.From == "":
		return fmt.Errorf("%v: %s has no pending timer", p, p.Node)
	}
	return fmt.Errorf("%v: no message from %s can be delivered to %s", p, p.From, p.Node)
}

// pick parses the value of a "take" step.
func (b *binder) pick(n *yamltree.Node) Pick {
	const expected = "next, a timer such as {at: c2}, or a message such as {at: c2, from: zk}"
	if n.Kind != yamltree.Mapping {
		word, ok := b.word(n)
		if ok && word != NextStep {
			b.report(n, n.String(), expected)
		}
		return Pick{Node: NextStep}
	}
	fields, _ := b.fields(n, "a take step", []string{"at", "from"}, "at")
	nodes := slices.Concat(b.plan.Processes, b.plan.Servers)
	if b.plan.UsesAccount() {
		nodes = append(nodes, account.NameAmong(b.plan.Processes))
	}
	var p Pick
	for key, to := range map[string]*string{"at": &p.Node, "from": &p.From} {
		if field := fields[key]; field != nil {
			if word, ok := b.word(field); ok {
				if word == "resource" && !slices.Contains(nodes, word) { // older files call the account "resource"
					word = account.NameAmong(b.plan.Processes)
				}
				b.checkNodeName(field, "client or server", word, nil, nodes)
				*to = word
			}
		}
	}
	return p
}

// checkRealSupport returns an error if the step works only in the simulator.
func checkRealSupport(s *ScriptStep) error {
	switch {
	case s.Kind.isManual():
		return fmt.Errorf("%v: this step works only in the simulator", s.Kind)
	case s.Kind == Take:
		return fmt.Errorf("%v: only the simulator can control the order of events", s.Pick)
	case s.Kind == Until && s.Until.State == Happened:
		return fmt.Errorf("until: %v: event numbers are reproducible only in the simulator", s.Until)
	}
	return nil
}

// take performs a "take" step.
func (r *scriptRunner) take(s *ScriptStep) error {
	if r.simulation == nil {
		return checkRealSupport(s)
	}
	return r.do(s, func() error { return r.simulation.Take(s.Pick) })
}

// CanTake returns an error if the step p cannot be taken next.
func (s *Simulation) CanTake(p Pick) error {
	_, err := s.resolvePick(p)
	return err
}

// Take takes the step p, even if another is due first.
func (s *Simulation) Take(p Pick) error {
	take, err := s.resolvePick(p)
	if err == nil {
		take()
	}
	return err
}

// resolvePick returns a function that takes the step p.
func (s *Simulation) resolvePick(p Pick) (take func(), err error) {
	if p.Node == NextStep {
		if _, ok := s.world.NextAt(); !ok {
			return nil, p.notPendingError()
		}
		return func() { s.world.Step() }, nil
	}
	at, err := s.node(p.Node)
	from := trace.NoNode
	if err == nil && p.From != "" {
		from, err = s.node(p.From)
	}
	if err != nil {
		return nil, fmt.Errorf("%v: %w", p, err)
	}
	for _, c := range s.world.Choices() {
		if c.Node == at && c.From == from {
			return func() { s.world.Take(c) }, nil
		}
	}
	return nil, p.notPendingError()
}
