package shell

import (
	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// This file divides the window. As in the player, the picture is at the top and the text is below it: first the task, and then the
// console, which is the last frame. A tree that has no room there goes to the left of the task or, in the sandbox, of the console.

const (
	minConsoleHeight   = 4  // the frame, a line of output and the prompt
	roomyConsoleHeight = 11 // holds a command with its output, a hint and the previous command
	sharedBorder       = 1  // the row that a tight task and the console have in common
)

// body renders the h lines between the header and the key bar.
func (m *Model) body(h int) []string {
	if m.picture != nil {
		size := topology.SizeFor(h - m.usualTextHeight())
		spacing := chrome.Spread(h-int(size)-m.roomyTextHeight(), 1)
		return m.above(m.picture.draw(m.look, m.scene, m.w, size, spacing), h)
	}
	if m.task == nil {
		return m.sandbox(h)
	}
	usual, need := topology.TreeHeight(m.treeSize), topology.TreeHeight(len(m.scene.Entries))
	limit := h - m.usualTextHeight()
	if usual > limit {
		return m.treeBesideTask(max(usual, need), h)
	}
	spacing := chrome.Spread(h-usual-m.roomyTextHeight(), 1)
	tree := m.drawTree(m.w, max(usual+spacing.Arrows, min(need, limit))) // a tree has no arrows, so its frame grows instead
	return m.above(append(tree, spacing.Blank(m.look, m.w)...), h)
}

// sandbox gives half of h lines to the tree, and the rest to the console. Once the tree has outgrown them, each has a column for
// the rest of the session.
func (m *Model) sandbox(h int) []string {
	height := h / 2
	if topology.TreeHeight(m.treeSize) > height {
		w := m.w / 2
		return look.Beside(m.drawTree(w, h), m.console(m.output, m.w-w, h))
	}
	gap := chrome.Spread(h-height-roomyConsoleHeight, 1).Blank(m.look, m.w)
	return m.above(append(m.drawTree(m.w, height), gap...), h)
}

// usualTextHeight returns the lines that the picture leaves for the task and the console, if it can.
func (m *Model) usualTextHeight() int {
	return m.steadyTaskHeight(taskFrame{w: m.w, isTight: true, hasText: true}) + roomyConsoleHeight
}

// roomyTextHeight returns the lines beyond which the task and the console leave rows to spare.
func (m *Model) roomyTextHeight() int {
	return m.steadyTaskHeight(taskFrame{w: m.w, hasText: true}) + roomyConsoleHeight
}

// above renders a picture above the task and the console, in h lines.
func (m *Model) above(picture []string, h int) []string {
	return append(picture, m.taskAndConsole(m.w, h-len(picture))...)
}

// taskAndConsole renders the task, if there is one, above the console.
func (m *Model) taskAndConsole(w, h int) []string {
	if m.task == nil {
		return m.console(m.output, w, h)
	}
	roomy := taskFrame{w: w, hasText: true}
	if height := m.steadyTaskHeight(roomy); h-height >= max(roomyConsoleHeight, m.neededConsoleHeight()) {
		return append(m.drawTask(roomy, height), m.console(m.outputBeside(roomy), w, h-height)...)
	}
	both := h + sharedBorder
	tight, height := m.tightTask(w, both)
	return chrome.Stack(m.look, m.drawTask(tight, height), m.console(m.outputBeside(tight), w, both-height))
}

// tightTask returns the form and the height of a task that shares h lines with the console. As those become scarce, the task gives
// up its steady height, then its text, and then the lines of its goal.
func (m *Model) tightTask(w, h int) (f taskFrame, height int) {
	f = taskFrame{w: w, isTight: true, hasText: true}
	room, limit := h-m.neededConsoleHeight(), h-minConsoleHeight
	if steady := m.steadyTaskHeight(f); steady <= room {
		return f, steady
	}
	f.hasText = m.taskHeight(f) <= room
	f.isBare = m.taskHeight(f) > limit
	return f, min(m.taskHeight(f), limit)
}

// treeBesideTask renders a tree that wants the given height and the task side by side, above the console. If they leave the console
// too few lines, the task gives up its text, but never its step.
func (m *Model) treeBesideTask(treeHeight, h int) []string {
	const usualTaskWidth = 48
	w := max(m.w*2/5, min(m.w/2, m.w-usualTaskWidth))
	f := taskFrame{w: m.w - w, isTight: true, hasText: true}
	wanted := max(treeHeight, m.steadyTaskHeight(f))
	granted := min(wanted, h-m.neededConsoleHeight())
	f.hasText = m.taskHeight(f) <= granted
	top := max(granted, min(m.taskHeight(f), h-minConsoleHeight))
	return append(look.Beside(m.drawTree(w, top), m.drawTask(f, top)), m.console(m.outputBeside(f), m.w, h-top)...)
}

// outputBeside returns the output, without the task's text if a frame has that.
func (m *Model) outputBeside(f taskFrame) []paragraph {
	if f.hasText {
		return m.output[m.instructions:]
	}
	return m.output
}

// foldedBody renders h lines of a wide, low window: the picture at the left, and the task and the console at the right.
func (m *Model) foldedBody(h int) []string {
	// The console may be too low for a new introduction, so scroll to its start.
	if m.isIntroductionNew && len(m.output) == m.introduced {
		m.reveal = m.introduced
	}
	m.isIntroductionNew = false
	w := chrome.LeftWidth(m.w)
	var left []string
	if m.picture == nil {
		left = m.drawTree(w, h)
	} else {
		left = m.picture.draw(m.look, m.scene, w, topology.SizeFor(h), chrome.Spacing{})
	}
	w = chrome.RightWidth(m.w)
	right := m.menu.Over(m.look, m.taskAndConsole(w, h), w, m.actions())
	return chrome.JoinColumns(m.look, left, right, m.w, h)
}

func (m *Model) drawTree(w, h int) []string {
	return topology.Tree{Scene: m.scene, CountsCalls: m.task == nil}.Draw(m.look, w, h)
}
