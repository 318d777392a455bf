package compare

import (
	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
)

// labelBranches labels the two runs by their difference if one is a branch of the other.
func (m *Model) labelBranches() {
	if left, right := m.left.rec, m.right.rec; left.Parent == right || right.Parent == left {
		m.left.label, m.right.label = m.branchName(left), m.branchName(right)
	}
}

// branchName returns a short label for a run. For a branch, the label names the edit, fault, act or scheduling choice that
// created it. Any other run is labeled as the main run.
func (m *Model) branchName(rec *scenarios.Recording) string {
	if rec.Parent != nil && rec.Parent.Plan != rec.Plan {
		return m.format("branch.lock", "file", rec.Plan.Lock)
	}
	if rec.Parent == nil || len(rec.Moves) == 0 {
		return m.format("branch.main")
	}
	switch move := rec.Moves[len(rec.Moves)-1]; {
	case move.Pick == nil:
		return playback.Name(move)
	case move.Pick.From != "":
		return m.format("branch.pick", "from", move.Pick.From, "to", move.Pick.Node)
	default:
		return m.format("branch.timer", "node", move.Pick.Node)
	}
}
