package player

import (
	"context"
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/internal/topology"
)

var counterpartText = i18n.Area("counterpart")

// pickMoveInSimulator leaves a run on real servers for the same moment in the simulator, and opens the menu of moves there. If
// clicked is not nil, the node of the same name is preselected.
func (m *Model) pickMoveInSimulator(clicked *topology.Target) tea.Cmd {
	m.autoplay.pause()
	real, events := m.Recording(), m.currentBranch().eventCount()
	enter := func(m *Model, branch int) tea.Cmd {
		m.tree.current = branch
		b := m.currentBranch()
		match := FindCounterpart(b.rec, real.Trace, events)
		b.seekStep(match.Step)
		b.copyReplies(m.tree.original())
		m.notice = m.look.Transliterate(describeMatch(match, real, b.rec))
		return m.pickMove(sameTarget(clicked, real, b.rec))
	}
	if i := slices.IndexFunc(m.tree.branches, func(b *branch) bool { return b.isCounterpart }); i >= 0 {
		return enter(m, i)
	}
	return startMoveJob(m, counterpartText.T("name"), func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		return RecordCounterpart(ctx, real, progress)
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if err != nil {
			m.notice = counterpartText.T("failed", "why", i18n.ErrorText(err))
			return nil
		}
		b := newBranch(rec, -1)
		b.isCounterpart = true
		b.saved = true // it has no moves to lose
		m.tree.branches = append(m.tree.branches, b)
		return enter(m, len(m.tree.branches)-1)
	})
}

// pickMoveInRepeated answers [realReplay.leaveForRepeated] in a player of the simulated run.
func (m *Model) pickMoveInRepeated(whatIf WhatIf) tea.Cmd {
	match := FindRepeated(whatIf.Simulated, whatIf.Real, whatIf.Events)
	m.GoToStep(match.Step + 1)
	m.notice = m.look.Transliterate(counterpartText.T("repeated"))
	return m.pickMove(sameTarget(whatIf.Clicked, whatIf.Real, whatIf.Simulated))
}

// describeMatch says that the simulator has taken over, and how its moment differs from the real one.
func describeMatch(match CounterpartMatch, real, simulated *scenarios.Recording) string {
	sentences := []string{counterpartText.T("moment.same")}
	if match.ClientsDiffer {
		sentences[0] = counterpartText.T("moment.closest")
	}
	if n := RealServersOf(simulated); n != RealServersOf(real) {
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
