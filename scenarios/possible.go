package scenarios

import (
	"context"

	"lockstep/scenarios/internal/whatif"
	"lockstep/trace/story"
)

// Options are what a person could do at some point of a run.
type Options struct {
	At     int      // the boundary where it would be done
	Groups []Group  // faults, by who suffers them
	Picks  []Option // steps that could happen next; none when the run is over
}

// Group are the faults of one node. Those of the node that teaches most come first.
type Group struct {
	Node    string
	About   string // what the node is just doing
	Options []Option
}

// Option is one thing to do.
type Option struct {
	Move Move
	Text string // what is done: the fault as a script writes it, or what would happen
	Then string // what follows from it; "" if that goes without saying
}

// Faults are those of all groups.
func (o *Options) Faults() []Option {
	var all []Option
	for _, g := range o.Groups {
		all = append(all, g.Options...)
	}
	return all
}

// Possible tells what a person could do at some point: every fault that is possible there, to those
// who matter or are in follow, and every step that could come next. The run is repeated up to that
// point, which takes as long as that takes.
func (r *Recording) Possible(ctx context.Context, at int, follow ...string) (*Options, error) {
	if err := r.replayTo(ctx, at, nil); err != nil {
		return nil, err
	}
	at = r.Boundary(at)
	play, err := newPlay(r.Plan.Setup(r.Seed, false), r.Plan, false)
	if err != nil {
		return nil, err
	}
	defer play.Close()
	before := func() bool { return play.Trace().Len() < at }
	if err := play.follow(ctx, r.movesBefore(at), before, nil); err != nil {
		return nil, err
	}
	m := r.moment(play, at)
	o := &Options{At: at}
	nodes := m.Relevant(follow)
	for _, n := range nodes {
		g := Group{Node: r.Trace.Name(n), About: m.Status(n)}
		for _, f := range m.Faults(n) {
			g.Options = append(g.Options, Option{Move{At: at, Fault: &f}, story.FaultName(f), m.Consequence(n, f)})
		}
		if len(g.Options) > 0 {
			o.Groups = append(o.Groups, g)
		}
	}
	play.run.lenient = true // as for a move
	choices, err := play.Choices()
	for _, e := range m.Events(choices, nodes) {
		o.Picks = append(o.Picks, Option{Move{At: at, Pick: &Pick{e.Node, e.From}}, e.Text, e.Due})
	}
	return o, err
}

// moment describes the point of the recording up to which play has been replayed.
func (r *Recording) moment(play *Play, at int) *whatif.Moment {
	setup, w := r.Plan.Setup(r.Seed, false), r.Plan.World
	return whatif.At(r.Trace, at, play.world.world, r.Plan.service(), setup.config(), w.Latency+w.Jitter)
}
