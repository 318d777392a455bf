package scenarios

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/fakezk"
	"lockstep/internal/record/label"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/sim"
)

// This file implements the manual steps: "fire", "skip", "expire former", "stop" and "order children". They work only in
// the simulator, and saved counterexamples use them to reproduce an exact schedule.

func (k ScriptStepKind) isManual() bool { return k >= Fire && k <= OrderChildren }

// namedTimers lists the timers that a "fire" step can select by name. Timers that a client's program has set are
// selected by number instead, counting from 1 for the oldest.
var namedTimers = append([]string{label.RetryTimer, label.SweepTimer}, requestTimers...)

// requestTimers lists the server timers that belong to a blocked request. A "fire" step selects such a timer by naming
// the client that sent the request.
var requestTimers = []string{label.BlockTimer, label.ResumeTimer, label.DeadlockTimer, label.OrphanTimer, label.OrphanTimeoutTimer}

func (b *binder) manualStep(s *ScriptStep, action string, value *yamltree.Node) {
	switch s.Kind = ScriptStepKind(slices.Index(stepKindNames[:], action)); s.Kind {
	case Skip:
		b.duration(value, 1, &s.For)
	case Finish:
		if value.Kind != yamltree.Null {
			s.Text = b.text(value)
		}
	case ExpireFormer:
		s.Targets = b.targets(value)
	case OrderChildren:
		for _, item := range b.list(value, "ranks, such as [2, 1]") {
			rank := 0
			b.int(item, 1, math.MaxInt32, &rank)
			if rank > 0 && slices.Contains(s.Order, rank) {
				b.report(item, "duplicate rank "+item.Text, "")
			}
			s.Order = append(s.Order, rank)
		}
	case Fire:
		fields, _ := b.fields(value, "a timer to fire", []string{"at", "timer"}, "at", "timer")
		at, timer := fields["at"], fields["timer"]
		if at == nil || timer == nil {
			return
		}
		if name, ok := b.word(at); ok {
			b.checkNodeName(at, "client or server", name, nil, slices.Concat(b.plan.Processes, b.plan.Servers))
			s.Pick.Node = name
		}
		if n, err := strconv.Atoi(timer.Text); err == nil && n > 0 {
			s.Count = n
		} else if s.Text = timer.Text; !slices.Contains(namedTimers, s.Text) {
			b.report(timer, timer.String(), strings.Join(namedTimers, ", ")+" or a positive integer")
		}
	}
}

// manualValue returns the YAML value that represents a manual step in a saved scenario.
func (s *ScriptStep) manualValue() any {
	switch s.Kind {
	case Skip:
		return expression.Format(s.For)
	case Finish:
		return escapeOptional(s.Text)
	case ExpireFormer:
		return s.Targets
	case OrderChildren:
		return s.Order
	}
	var timer any = s.Text
	if s.Count > 0 {
		timer = s.Count
	}
	return yaml.MapSlice{{Key: "at", Value: s.Pick.Node}, {Key: "timer", Value: timer}}
}

// performManual performs a manual step and reports whether the script continues. It ignores the step after a move,
// because the run has then departed from the saved schedule.
func (r *scriptRunner) performManual(s *ScriptStep) (more bool, err error) {
	if r.mode.has(lenient) {
		return true, nil
	}
	if r.simulation == nil {
		return false, checkRealSupport(s)
	}
	r.ended = s.Kind == Finish
	return !r.ended, r.do(s, func() error { return r.simulation.Perform(s) })
}

// World returns the simulated world, for a driver that inspects it between steps.
func (s *Simulation) World() *sim.World { return s.world }

// Perform carries out a script step that acts on the world immediately. The step's targets must be node names rather
// than selectors. Perform returns an error for "until", "wait", "repeat", "predict" and "expect" steps.
func (s *Simulation) Perform(step *ScriptStep) error {
	switch step.Kind {
	case Say:
		s.Say(step.Text)
	case Finish:
		if step.Text != "" {
			s.Say(step.Text)
		}
	case Skip:
		s.world.Skip(step.For)
	case Inject:
		return s.Inject(step.Fault)
	case Take:
		return s.Take(step.Pick)
	case Fire:
		return s.fire(step)
	case OrderChildren:
		server, ok := s.world.Node(s.Trace().Server()).(*fakezk.Server)
		if !ok {
			return errors.New("order children: this step needs a standalone ZooKeeper server")
		}
		server.OrderChildren(step.Order)
	case Start, Release, GiveUp, ExpireFormer:
		act := map[ScriptStepKind]func(string) error{
			Start: s.Start, Release: func(name string) error { return s.Order(name, GoOn) }, ExpireFormer: s.expireFormer,
			GiveUp: func(name string) error { return s.Order(name, giveUpOrder) },
		}[step.Kind]
		for _, name := range step.Targets {
			if err := act(name); err != nil {
				return err
			}
		}
	default:
		return fmt.Errorf("%v: this step does not act immediately", step.Kind)
	}
	return nil
}

func (s *Simulation) fire(step *ScriptStep) error {
	n, err := s.node(step.Pick.Node)
	if err != nil {
		return err
	}
	meaning, index := step.Text, 0
	if step.Count > 0 {
		meaning, index = label.WakeTimer, step.Count-1
	}
	timers := s.world.Timers(n, meaning)
	if slices.Contains(requestTimers, meaning) {
		timers = slices.DeleteFunc(s.world.BlockTimers(n), func(c sim.Choice) bool { return s.world.TimerLabel(c) != meaning })
	}
	if index >= len(timers) {
		return fmt.Errorf("fire: %s has no such timer pending", step.Pick.Node)
	}
	s.world.Fire(timers[index])
	return nil
}

func (s *Simulation) expireFormer(client string) error {
	n, err := s.node(client)
	if err != nil {
		return err
	}
	at := s.Trace().Server()
	server, ok := s.world.Node(at).(*fakezk.Server)
	if !ok || !server.ExpireFormer(s.world.Handle(at), n) {
		return fmt.Errorf("expire former: %s has no session from before a restart on a standalone ZooKeeper server", client)
	}
	return nil
}
