package player

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/walkthrough"
)

// maxCommandLink limits a link that is printed in a command. Some terminals cut a line of input at 4,096 bytes.
const maxCommandLink = 4000

// leave sends msg to the app, which then closes the player. It first asks if that would lose a branch that no command can
// reopen. In the course, a branch is only an experiment, so it does not ask.
func (m *Model) leave(msg tea.Msg) tea.Cmd {
	m.autoplay.pause()
	send := func() tea.Msg { return msg }
	wouldBeLost := func(b *branch) bool { return !b.saved && b.commandLink() == "" }
	if m.opts.Item == nil && slices.ContainsFunc(m.tree.branches[1:], wouldBeLost) {
		d := &confirmDialog{text: phraseOf(m.look, "sure.quit"), isAboutLeaving: true}
		d.ifYes = func() request { return inOrder{dismissAll{}, command(send)} }
		d.previous = m.overlay
		m.overlay = d
		return nil
	}
	return send
}

// UnsavedBranches yields the name and the link of each branch that the user has not saved, if a command can reopen it.
func (m *Model) UnsavedBranches(yield func(name, link string) bool) {
	for i, b := range m.tree.branches {
		if i == 0 || b.saved {
			continue
		}
		if link := b.commandLink(); link != "" && !yield(m.tree.name(m.look, i), link) {
			return
		}
	}
}

// commandLink returns the argument with which the play command opens b at its current step, or "" if there is none.
func (b *branch) commandLink() string {
	link, err := b.rec.Link(b.stepIndex() + 1)
	if err != nil || len(link) > maxCommandLink {
		return ""
	}
	return walkthrough.Address("", b.rec, link)
}
