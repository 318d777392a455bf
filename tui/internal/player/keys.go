package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/keys"
	"lockstep/trace"
)

// playerActions implements [keys.Player], apart from the keys that the help and the focused pane handle.
func playerActions() map[keys.Action]func(*Model) tea.Cmd {
	return map[keys.Action]func(*Model) tea.Cmd{
		keys.Previous:         prevStep,
		keys.Next:             nextStep,
		keys.PageUp:           prevStep, // presentation remotes send these keys; a pane that can scroll takes them first
		keys.PageDown:         nextStep,
		keys.Proceed:          proceed,
		keys.Back:             escape,
		keys.WhatIf:           openPicker,
		keys.Code:             func(m *Model) tea.Cmd { m.toggleCode(); return nil },
		keys.Hint:             (*Model).offerHint,
		keys.Leave:            quit,
		keys.PreviousMessage:  prevEvent,
		keys.NextMessage:      nextEvent,
		keys.PreviousKeyEvent: prevKeyEvent,
		keys.NextKeyEvent:     nextKeyEvent,
		keys.Violation:        nextViolation,
		keys.First:            seekFirst,
		keys.Last:             seekLast,
		keys.Seek:             promptSeek,
		keys.Play:             togglePlayback,
		keys.Slower:           slowDown,
		keys.Faster:           speedUp,
		keys.View:             switchView,
		keys.PreviousPane:     func(m *Model) tea.Cmd { m.panes.cycleFocus(m.scannedBranch(), -1); return nil },
		keys.NextPane:         func(m *Model) tea.Cmd { m.panes.cycleFocus(m.scannedBranch(), 1); return nil },
		keys.Zoom:             func(m *Model) tea.Cmd { m.panes.zoomed = !m.panes.zoomed; return nil },
		keys.Explain:          openExplanation,
		keys.About:            openAbout,
		keys.Limits:           openLimits,
		keys.LatestEdition:    openLatestEdition,
		keys.Predict:          askPending,
		keys.Filter:           promptFilter,
		keys.Follow:           followNext,
		keys.Causes:           toggleCauses,
		keys.Reorder:          openPickMenu,
		keys.Branches:         openBranchMenu,
		keys.Save:             promptSave,
		keys.Copy:             copyLink,
		keys.Compare:          requestCompare,
		keys.Edit:             editLock,
		keys.Verify:           verifyLock,
		keys.Confirm:          confirmRun,
	}
}

// screen returns the keys of what is in front.
func (m *Model) screen() *keys.Screen {
	if m.overlay == nil {
		return keys.Player
	}
	return m.overlay.screen()
}

func requestCompare(m *Model) tea.Cmd {
	m.autoplay.pause()
	m.checker.run = nil // a pending verdict would go to the other screen and be lost
	rec := m.currentBranch().rec
	return func() tea.Msg { return Compare{rec} }
}

func quit(m *Model) tea.Cmd { return m.leave(Quit{}) }

// goBack leaves the run for Esc. On the last screen the app refuses, so there is nothing to ask.
func goBack(m *Model) tea.Cmd {
	if m.isLastScreen {
		return func() tea.Msg { return Quit{} }
	}
	return quit(m)
}

// escape undoes the first of these that applies: playback, the filter, following a client, the view of a counterexample,
// the zoom, a pane, the user's moves or set-up, and the code with which the lesson has opened. Otherwise it leaves the run.
func escape(m *Model) tea.Cmd {
	switch b := m.currentBranch(); {
	case m.autoplay.isOn:
		m.autoplay.pause()
	case m.filter != "":
		m.filter = ""
	case b.follow != trace.NoNode:
		b.follow = trace.NoNode
	case b.isCounterexample:
		cmd := verifyLock(m)
		if s, ok := m.overlay.(*verdictScreen); ok {
			s.escapeLeaves = m.currentBranch().isCounterexample
		}
		return cmd
	case m.panes.zoomed:
		m.panes.zoomed = false
	case m.panes.asksForPanes():
		m.panes.closeAskedPane(m.scannedBranch())
	case m.tree.scriptedBranch() >= 0:
		m.returnToScript()
	case m.showsOfferedCode():
		m.toggleCode()
	default:
		return goBack(m)
	}
	return nil
}

func confirmRun(m *Model) tea.Cmd {
	m.autoplay.pause()
	return m.perform(m.replay.confirm(m.look, m.currentBranch()))
}
