package shell

import (
	"context"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

const (
	znodeWidth = 15 // minimum width of a znode in the row, in cells, so that its name stays legible
	// maxRowZnodes is the maximum number of znodes in a row. A solution with more clients may have one per client.
	maxRowZnodes = 4

	minTreeSize = 5 // the root, /zookeeper, and a znode with two children
)

// A taskPicture draws a task's znodes in a row above its clients, as a lesson does.
type taskPicture struct {
	layout   *scene.FlatLayout // reserves a column for every client in the solution
	solution []*scene.Scene    // the flattened scene after the setup and after each command of the solution
}

// choosePicture fits the picture to the solution of the task.
func (m *Model) choosePicture(ctx context.Context) {
	trees, err := playSolution(ctx, m.task)
	if err != nil {
		m.print(look.Bad, i18n.ErrorText(err))
		return
	}
	m.picture = newTaskPicture(trees)
	for _, tree := range trees {
		m.treeSize = max(m.treeSize, len(tree.Entries))
	}
}

// newTaskPicture returns the picture for the trees of a solution, or nil if the znodes are better shown as a tree. That is the
// case if no client holds a lock during the solution, and the znodes form a hierarchy or do not fit in a row.
func newTaskPicture(trees []*scene.Scene) *taskPicture {
	p := &taskPicture{layout: scene.NewFlatLayout(trees)}
	isLarge := false
	for _, tree := range trees {
		row, omitted := p.layout.Flatten(tree, max(maxRowZnodes, len(tree.Clients)))
		p.solution = append(p.solution, row)
		isLarge = isLarge || omitted > 0
	}
	isAboutLock := slices.ContainsFunc(trees, hasHolder)
	isAboutTree := isLarge || slices.ContainsFunc(trees, (*scene.Scene).HasHierarchy)
	if isAboutTree && !isAboutLock {
		return nil
	}
	return p
}

func hasHolder(s *scene.Scene) bool {
	return slices.ContainsFunc(s.Clients, func(c scene.Client) bool { return c.State == scene.Holding })
}

// playSolution returns the scenes after a task's setup and after each command of its solution.
func playSolution(ctx context.Context, task *scenarios.ShellTask) ([]*scene.Scene, error) {
	session, err := scenarios.NewTaskShell(ctx, task)
	if err != nil {
		return nil, err
	}
	defer session.Close()
	trees := []*scene.Scene{walkthrough.ShellScene(session)}
	for _, line := range task.Solution {
		if _, err := session.Execute(ctx, line); err != nil {
			return nil, err
		}
		trees = append(trees, walkthrough.ShellScene(session))
	}
	return trees, nil
}

// draw renders a session's tree. The title shows the number of znodes that do not fit, or the legend if all fit.
func (p *taskPicture) draw(l *look.Look, tree *scene.Scene, w int, size topology.Size, spacing chrome.Spacing) []string {
	row, omitted := p.layout.Flatten(tree, max(w/znodeWidth, len(tree.Clients)))
	titleNotes := topology.Legend(row)
	if omitted > 0 {
		titleNotes = []string{messages.N("omitted", omitted)}
	}
	return topology.Lock{Scene: row, Run: p.solution, Asides: titleNotes, Spacing: spacing}.Draw(l, w, size).Lines()
}
