package shell

import (
	"context"
	"slices"

	"lockstep/internal/scene"
	"lockstep/scenarios"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

const (
	znodeWidth = 15 // cells that the row gives each znode at least, so that its name stays legible
	// maxRowZnodes is the number of znodes that a solution may need at once, unless it has more clients than that.
	maxRowZnodes = 4
)

// A taskPicture draws a task's znodes in a row above its clients, as a lesson does.
type taskPicture struct {
	layout   *scene.FlatLayout // has the clients of the solution from the start
	solution []*scene.Scene    // after each command of the solution, as rows
}

// newTaskPicture returns the picture for a task, or nil if an outline suits the task better. That is so if its
// solution makes no client a holder, and has znodes that form a hierarchy or are too many for a row.
func newTaskPicture(ctx context.Context, task *scenarios.ShellTask) (*taskPicture, error) {
	trees, err := playSolution(ctx, task)
	if err != nil {
		return nil, err
	}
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
		return nil, nil
	}
	return p, nil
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
	trees := []*scene.Scene{told.ShellScene(session)}
	for _, line := range task.Solution {
		if _, err := session.Execute(ctx, line); err != nil {
			return nil, err
		}
		trees = append(trees, told.ShellScene(session))
	}
	return trees, nil
}

// draw renders a session's tree. The title counts the znodes that do not fit, or else has the legend.
func (p *taskPicture) draw(l *look.Look, tree *scene.Scene, w int, size topology.Size) []string {
	row, omitted := p.layout.Flatten(tree, max(w/znodeWidth, len(tree.Clients)))
	asides := topology.Legend()
	if omitted > 0 {
		asides = []string{messages.N("omitted", omitted)}
	}
	return topology.Lock{Scene: row, Run: p.solution, Asides: asides}.Draw(l, w, size).Lines()
}
