package sim

import "lockstep/internal/record/recipelog"

// maxNodesWithAsides excludes large runs, whose asides would take far more memory than their encoded events.
const maxNodesWithAsides = 32

// AsideRecorder returns a function that stores an aside of the process in the trace, or nil if the run keeps none.
func (r *Runtime) AsideRecorder() func(recipelog.Aside) {
	if !r.proc.keepsAsides() {
		return nil
	}
	return r.proc.recordAside
}

func (p *Proc) keepsAsides() bool {
	return p.Trace().Kept() && len(p.Trace().Nodes) <= maxNodesWithAsides
}

func (p *Proc) recordAside(a recipelog.Aside) {
	t := p.Trace()
	a.Node, a.Before = int32(p.Node()), t.Len()
	t.Asides = append(t.Asides, a)
}
