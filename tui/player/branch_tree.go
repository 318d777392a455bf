package player

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace/story"
)

// enterBranch starts a background job that reruns the current run with an additional move: a fault or a choice of the
// next event. When the job finishes, the player switches to the new branch and shows the move.
func (m *Model) enterBranch(move scenarios.Move) tea.Cmd {
	parent, name := m.currentBranch().rec, m.moveName(move)
	return startJob(m, name, func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		return parent.Branch(ctx, move, progress)
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if err != nil {
			m.notice = m.format("notice.branch.failed", "what", name, "why", err.Error())
			return nil
		}
		m.addBranch(rec)
		m.notice = i18n.JoinSentences(m.format("notice.branch", "what", name), m.report().StopReason())
		return nil
	})
}

// addBranch adds a branch of the current run and shows the move that created it.
func (m *Model) addBranch(rec *scenarios.Recording) {
	parent := m.currentBranch()
	from := m.current // index of the parent branch; an ancestor if the new branch forks earlier
	for m.branches[from].parent >= 0 && !m.changesLock(from) && len(m.branches[from].rec.Moves) >= len(rec.Moves) {
		from = m.branches[from].parent
	}
	b := m.newBranch(rec, from)
	b.follow = parent.follow
	if parent.rec.Edited() {
		b.lockFile = parent.lockFile
	}
	at := b.lastMove().At
	b.quiz.Inherit(parent.quiz, at) // do not repeat questions from before the fork
	if b.lastMove().Pick == nil {
		b.seekStep(b.rec.StopOf(at))
	} else { // show only the chosen message or timer
		b.seek(scenarios.Stop{From: at, N: at + 1})
	}
	m.branches = append(m.branches, b)
	m.current = len(m.branches) - 1
}

// lastMove returns the move that created the branch.
func (b *branch) lastMove() scenarios.Move { return b.rec.Moves[len(b.rec.Moves)-1] }

// moveName returns a short description of a move.
func (m *Model) moveName(move scenarios.Move) string {
	switch {
	case move.Fault != nil:
		return story.FaultName(*move.Fault)
	case move.Pick != nil && move.Pick.From != "":
		return m.format("move.pick", "from", move.Pick.From, "to", move.Pick.Node)
	case move.Pick != nil:
		return m.format("move.timer", "node", move.Pick.Node)
	}
	return ""
}

// changesLock reports whether branch i reruns its parent with edited lock code.
func (m *Model) changesLock(i int) bool {
	b := m.branches[i]
	return b.parent >= 0 && b.rec.Plan != m.branches[b.parent].rec.Plan
}

// branchName returns a short description of branch i.
func (m *Model) branchName(i int) string {
	if m.branches[i].isCounterexample {
		return m.format("move.found")
	}
	if m.changesLock(i) {
		return m.format("move.lock", "file", m.branches[i].rec.Plan.Lock)
	}
	if m.branches[i].parent < 0 || len(m.branches[i].rec.Moves) == 0 {
		return m.format("branch.main")
	}
	return m.moveName(m.branches[i].lastMove())
}

// openBranchMenu lists the branches as a tree.
func openBranchMenu(m *Model) tea.Cmd {
	m.pause()
	m.overlay = m.branchMenu()
	return nil
}

func (m *Model) branchMenu() *menu {
	var order []int
	l := &menu{title: m.format("title.branches"), hint: m.format("keys.branches")}
	var list func(parent, depth int)
	list = func(parent, depth int) {
		for i, b := range m.branches {
			if b.parent != parent {
				continue
			}
			text := m.branchName(i)
			if depth > 0 {
				text = strings.Repeat("  ", depth-1) + m.look.Signs.BottomLeft + m.look.Signs.Horizontal + " " + text
			}
			if i == m.current {
				l.selected = len(order)
			}
			order = append(order, i)
			l.items = append(l.items, menuItem{text: text, detail: m.branchDetail(i)})
			list(i, depth+1)
		}
	}
	list(-1, 0)
	l.onChoose = func(m *Model, i int) tea.Cmd {
		m.closeOverlay()
		m.current = order[i]
		m.notice = m.format("notice.switched", "what", m.branchName(m.current))
		return nil
	}
	l.onKey = func(m *Model, key string) tea.Cmd {
		if key != "W" {
			return nil
		}
		m.closeOverlay()
		m.current = order[l.selected]
		return promptSave(m)
	}
	l.reopen = func(m *Model, selected int) tea.Cmd {
		l := m.branchMenu()
		l.selected = selected
		m.overlay = l
		return nil
	}
	return l
}

// branchDetail describes the user's position in branch i and, if the branch has a move, the time of its last move.
func (m *Model) branchDetail(i int) string {
	b := m.branches[i]
	position := m.format("branch.place", "step", strconv.Itoa(b.stepIndex()+1), "of", strconv.Itoa(b.steps.count()))
	if b.parent < 0 || len(b.rec.Moves) == 0 {
		return position
	}
	at := b.rec.Trace.Cursor().At(min(b.lastMove().At, b.rec.Trace.Len()-1)).At
	return fmt.Sprintf("%s, %s", m.format("branch.at", "t", at.String()), position)
}
