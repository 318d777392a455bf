package player

import (
	"context"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/internal/appmsg"
	"lockstep/tui/internal/counterpart"
	"lockstep/tui/internal/topology"
)

var counterpartText = i18n.Area("counterpart")

// pickMoveInSimulator leaves a run on real servers for the same moment in the simulator, and opens the menu of moves there. If
// clicked is not nil, the node of the same name is preselected.
func (m *Model) pickMoveInSimulator(clicked *topology.Target) tea.Cmd {
	m.pause()
	real, events := m.Recording(), m.currentBranch().eventCount()
	enter := func(m *Model, branch int) tea.Cmd {
		m.current = branch
		b := m.currentBranch()
		match := counterpart.Find(b.rec, real.Trace, events)
		b.seekStep(match.Step)
		b.copyReplies(m.branches[0])
		m.notice = m.look.Transliterate(describeMatch(match, real, b.rec))
		return m.pickMove(sameTarget(clicked, real, b.rec))
	}
	if i := slices.IndexFunc(m.branches, func(b *branch) bool { return b.isCounterpart }); i >= 0 {
		return enter(m, i)
	}
	return startMoveJob(m, counterpartText.T("name"), func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		return counterpart.Record(ctx, real, progress)
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if err != nil {
			m.notice = counterpartText.T("failed", "why", i18n.ErrorText(err))
			return nil
		}
		b := m.newBranch(rec, -1)
		b.isCounterpart = true
		b.saved = true // it has no moves to lose
		m.branches = append(m.branches, b)
		return enter(m, len(m.branches)-1)
	})
}

// leaveForRepeated asks the app for the menu of moves in the simulated run that the real one repeats.
func (m *Model) leaveForRepeated(clicked *topology.Target) tea.Cmd {
	m.pause()
	request := appmsg.WhatIf{Real: m.Recording(), Simulated: m.repeated, Events: m.currentBranch().eventCount(), Clicked: clicked}
	return func() tea.Msg { return request }
}

// pickMoveInRepeated answers that request in a player of the simulated run.
func (m *Model) pickMoveInRepeated(request appmsg.WhatIf) tea.Cmd {
	match := counterpart.FindRepeated(request.Simulated, request.Real, request.Events)
	m.GoToStep(match.Step + 1)
	m.notice = m.look.Transliterate(counterpartText.T("repeated"))
	return m.pickMove(sameTarget(request.Clicked, request.Real, request.Simulated))
}

// describeMatch says that the simulator has taken over, and how its moment differs from the real one.
func describeMatch(match counterpart.Match, real, simulated *scenarios.Recording) string {
	sentences := []string{counterpartText.T("moment.same")}
	if match.ClientsDiffer {
		sentences[0] = counterpartText.T("moment.closest")
	}
	if n := counterpart.Servers(simulated); n != counterpart.Servers(real) {
		sentences = append(sentences, counterpartText.N("servers", n))
	} else if match.OtherLeader != "" {
		sentences = append(sentences, counterpartText.T("leader", "server", match.OtherLeader))
	}
	return i18n.JoinSentences(append(sentences, counterpartText.T("repeat"))...)
}

// sameTarget translates a target from one run to another. It returns nil if target is nil or the other run lacks its node.
func sameTarget(target *topology.Target, from, to *scenarios.Recording) *topology.Target {
	if target == nil {
		return nil
	}
	n, exists := to.Trace.NodeNamed(from.Trace.Name(target.Node))
	if !exists {
		return nil
	}
	return &topology.Target{Node: n, Link: target.Link}
}
