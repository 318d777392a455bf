package compare

import (
	"context"
	"errors"
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/chart"
	"lockstep/scenarios"
)

// repeatSizes lists the numbers of clients with which one key repeats a comparison, in turn.
var repeatSizes = []int{5, 20, 100}

// A repetition records the compared scenarios again in the background, with another number of clients.
type repetition struct {
	clients int
	cancel  context.CancelFunc
}

// A repeatedMsg has the result of a repetition.
type repeatedMsg struct {
	of    *repetition
	sides []*side
	err   error
}

// clients returns the value of the parameter n, or 0 unless it is the number of clients of every run.
func (m *Model) clients() int { return clientsOf(m.sides) }

func clientsOf(sides []*side) int {
	n, _ := sides[0].rec.Plan.Params["n"].(int)
	for _, s := range sides {
		if !s.rec.Plan.Scenario.HasClientCount() || s.rec.Plan.Params["n"] != n {
			return 0
		}
	}
	return n
}

// canRepeat reports whether the run can be recorded with n clients. The user's moves refer to the events of one run.
func (s *side) canRepeat(n int) bool {
	scenario := s.rec.Plan.Scenario
	accepts := func(p scenarios.Param) bool { return p.Name == "n" && p.Accepts(n) }
	return len(s.rec.Moves) == 0 && scenario.HasClientCount() && slices.ContainsFunc(scenario.Params, accepts)
}

// canRepeat reports whether every run can be recorded with n clients, on the backend that it came from.
func (m *Model) canRepeat(n int) bool {
	if m.hasRealRun() && m.opts.RecordReal == nil {
		return false
	}
	if len(m.refused) > 0 && n >= slices.Min(m.refused) {
		return false
	}
	return !slices.ContainsFunc(m.sides, func(s *side) bool { return !s.canRepeat(n) })
}

// nextSize returns the number of clients for the next repetition, or false if there can be none.
func (m *Model) nextSize() (int, bool) {
	current := m.clients()
	if m.repetition != nil {
		current = m.repetition.clients
	}
	sizes := slices.DeleteFunc(slices.Clone(repeatSizes), func(n int) bool { return n == current || !m.canRepeat(n) })
	if m.chart == nil || len(sizes) == 0 {
		return 0, false
	}
	larger, _ := slices.BinarySearch(sizes, current)
	return sizes[larger%len(sizes)], true
}

// repeat starts the next repetition, in place of any that is still running.
func (m *Model) repeat() tea.Cmd {
	n, ok := m.nextSize()
	if !ok {
		m.notice = m.format("repeat.none")
		return nil
	}
	if m.repetition != nil {
		m.repetition.cancel()
	}
	ctx, cancel := context.WithCancel(m.ctx)
	r := &repetition{clients: n, cancel: cancel}
	originals := m.sides
	m.repetition = r
	return func() tea.Msg {
		defer cancel()
		var sides []*side
		for _, original := range originals {
			s, err := m.repeated(ctx, original, n)
			if err != nil {
				return repeatedMsg{of: r, err: err}
			}
			sides = append(sides, s)
		}
		return repeatedMsg{of: r, sides: sides}
	}
}

// recordLike records a plan on the backend of an earlier run.
func (m *Model) recordLike(ctx context.Context, earlier *scenarios.Recording, plan *scenarios.Plan) (*scenarios.Recording, error) {
	if earlier.Real() {
		return m.opts.RecordReal(ctx, plan)
	}
	return scenarios.Record(ctx, plan, earlier.Seed, nil, nil)
}

// repeated records a run with n clients, and without its questions, which the user has already seen.
func (m *Model) repeated(ctx context.Context, s *side, n int) (*side, error) {
	plan, err := s.rec.Plan.Resolve(&scenarios.RunRef{Values: map[string]string{"n": strconv.Itoa(n)}})
	if err != nil {
		return nil, err
	}
	rec, err := m.recordLike(ctx, s.rec, plan)
	if err != nil {
		return nil, err
	}
	if rec.Stopped != nil {
		return nil, rec.Stopped
	}
	for _, q := range rec.Questions {
		rec.Trace.Withdraw(q.Event)
	}
	again := newSide(rec, s.name)
	again.tally, err = tallyOf(ctx, rec)
	return again, err
}

// showRepetition replaces the runs, and stays at the user's position.
func (m *Model) showRepetition(result repeatedMsg) tea.Cmd {
	m.repetition = nil
	if errors.As(result.err, new(chart.RefusedError)) {
		m.refused = append(m.refused, result.of.clients)
	}
	if result.err != nil {
		m.notice = m.format("repeat.failed", "n", strconv.Itoa(result.of.clients), "why", i18n.ErrorText(result.err))
		return nil
	}
	index, wasAtEnd := m.index, m.atLastPage()
	m.clock.Stop()
	m.prompt = nil
	m.setSides(result.sides)
	m.seek(index)
	if wasAtEnd {
		m.seekLastPage(len(m.positions) - 1)
	}
	return tea.Batch(m.addChartRow(result.of.clients), m.findDifference(m.ctx))
}
