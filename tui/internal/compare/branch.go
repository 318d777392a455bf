package compare

import (
	"slices"

	"lockstep/internal/presentation/playback"
	"lockstep/internal/record/usermove"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

// labelBranches labels the two runs by their difference if one is a branch of the other. Runs whose parameters differ keep their names.
func (m *Model) labelBranches() {
	parent, branch := m.left, m.right
	if parent.rec.Parent == branch.rec {
		parent, branch = branch, parent
	}
	if branch.rec.Parent != parent.rec {
		return
	}
	before, after := parent.rec.Plan, branch.rec.Plan
	switch {
	case before.OtherLock() != after.OtherLock() && lockName(before) != lockName(after):
		parent.label, branch.label = lockName(before), lockName(after)
	case !slices.Equal(before.Overrides(), after.Overrides()):
	case before != after:
		parent.label, branch.label = m.format("branch.original"), m.format("branch.edited")
	default:
		parent.label, branch.label = m.nameMoves(branch.rec.Moves[min(len(parent.rec.Moves), len(branch.rec.Moves)):])
	}
}

// lockName returns the name by which a user would select a plan's lock.
func lockName(p *scenarios.Plan) string {
	if name := p.OtherLock(); name != "" {
		return name
	}
	return textfile.TrimExt(p.Recipe.Name, ".star")
}

// nameMoves labels a run without some moves, and one with them. Playing a run out only shows what the other moves lead to.
func (m *Model) nameMoves(moves []scenarios.Move) (without, with string) {
	moves = slices.DeleteFunc(slices.Clone(moves), func(move scenarios.Move) bool {
		return usermove.IsFinish(move.Act) || playback.Label(move) == ""
	})
	switch len(moves) {
	case 0:
		return m.format("branch.scripted"), m.format("branch.finished")
	case 1:
		return m.format("branch.without_move"), m.look.Transliterate(playback.Label(moves[0]))
	}
	return m.format("branch.without_moves"), m.format("branch.moves")
}
