package tracelaws

import (
	"fmt"
	"slices"

	"lockstep/trace"
)

// releaseRule checks [ReleaseMatchesGrant]. A reader ends a hold only if the release names the same lock, share and
// resources, so any other release would leave a holder behind.
type releaseRule struct {
	requested map[trace.Node]claim // by each client's latest acquire
	held      map[trace.Node][]claim
}

// A claim is what a client names when it starts to acquire or release.
type claim struct {
	hold      trace.Hold
	resources string
}

func (c claim) String() string { return fmt.Sprintf("%v[%s]", c.hold, c.resources) }

func newReleaseRule() *releaseRule {
	return &releaseRule{requested: map[trace.Node]claim{}, held: map[trace.Node][]claim{}}
}

func (r *releaseRule) check(s *step) error {
	if s.Kind != trace.Phase {
		return nil
	}
	p := s.state.Procs[s.Node]
	named := claim{p.LatestHold, s.Text}
	switch p.Phase {
	case trace.Acquiring:
		r.requested[s.Node] = named
	case trace.Holding:
		r.recordGrant(s)
	case trace.Releasing:
		return r.release(s, named)
	}
	return nil
}

func (r *releaseRule) recordGrant(s *step) {
	for c := range trace.ChangesOf[*trace.ProcChange](s.Changes) {
		if !c.Acquires() {
			continue
		}
		if c.Old.Holds == "" {
			delete(r.held, c.Node) // a restart or a failure has ended any earlier holds
		}
		r.held[c.Node] = append(r.held[c.Node], claim{c.New.LatestHold, r.requested[c.Node].resources})
	}
}

func (r *releaseRule) release(s *step, named claim) error {
	held := r.held[s.Node]
	i := slices.Index(held, named)
	if i < 0 {
		return fmt.Errorf("%s releases %v, but holds %v", s.name(s.Node), named, held)
	}
	r.held[s.Node] = slices.Delete(held, i, i+1)
	return nil
}
