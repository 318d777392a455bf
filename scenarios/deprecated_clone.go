package scenarios

import "slices"

// Clone returns an independent copy of a run that [NewPlay] started. Given the same actions, the copy continues exactly
// as the original does.
//
// Deprecated: Use [Recording.Branch], which replays the run.
func (p *Play) Clone() *Play {
	c := *p
	c.world = p.world.Clone()
	c.runner = p.runner.clone(c.world)
	c.runner.actionHook = c.recordAction
	c.wait = nil // its condition refers to the original world; the copy recreates it
	c.actions = slices.Clip(p.actions)
	return &c
}

// Clone returns an independent copy of the simulation, which must have been created with histories.
//
// Deprecated: Use [Recording.Branch], which replays the run.
func (s *Simulation) Clone() *Simulation {
	return &Simulation{s.world.Clone(), s.timing, s.quietPeriod}
}
