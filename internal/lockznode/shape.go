package lockznode

import (
	"slices"
	"strings"

	"lockstep/trace"
	"lockstep/zk"
)

// A Shape is what the own znodes of a lock have in common. It lets a run recognize the request for the next one before
// the reply is known.
type Shape struct {
	Op         trace.Op // Create or Multi
	Sequential bool
	Skip       int // the number of znodes of this shape that an attempt creates before its own

	parent string
	mode   trace.ZnodeMode
}

func shapeOf(z *Znode) Shape {
	return Shape{Op: z.Request.Op, Sequential: isSequential(z), parent: trace.Parent(z.Path), mode: z.state.Mode}
}

func isSequential(z *Znode) bool {
	return z.Request.Append || z.Request.Op == trace.Multi && zk.SequenceNumber(z.Path) != ""
}

// Requests reports whether a request asks for a znode of this shape. A trace does not hold the operations of a multi in
// typed form, so every multi matches a shape that a multi creates.
func (s Shape) Requests(m *trace.Msg) bool {
	if m.Class != trace.Request || m.Op != s.Op {
		return false
	}
	dir := trace.Parent(m.Path + "0") // the name of a sequential znode may be only its number
	return m.Op == trace.Multi || m.Append == s.Sequential && m.Mode == s.mode && dir == s.parent
}

// matching returns the znodes that have this shape.
func (s Shape) matching(znodes []*Znode) []*Znode {
	s.Skip = 0
	return only(znodes, func(z *Znode) bool { return shapeOf(z) == s })
}

// own returns the lock's own znodes among those that an attempt created. After the first, a znode counts only if it
// replaces the one before, which is deleted or whose name the client never learned. Any other is a marker.
func (s Shape) own(created []*Znode) (own []*Znode) {
	matching := s.matching(created)
	for _, z := range matching[min(s.Skip, len(matching)):] {
		if len(own) == 0 || isReplaced(own[len(own)-1], z) {
			own = append(own, z)
		}
	}
	return own
}

func isReplaced(earlier, by *Znode) bool {
	return earlier.Lost != Never || !earlier.ExistsAfter(by.Created)
}

// Shape returns the shape of the own znodes for a hold, and reports whether the trace shows one.
func (h *History) Shape(hold trace.Hold) (Shape, bool) {
	s, ok := h.shapes[hold]
	return s, ok
}

// StartsWith reports whether the attempt's first request with the shape's operation asked for its own znode.
func (a *Attempt) StartsWith(s Shape) bool {
	i := slices.IndexFunc(a.requests, func(m trace.Msg) bool { return m.Op == s.Op })
	return i >= 0 && s.Skip == 0 && s.Requests(&a.requests[i])
}

// findShapes learns each hold's shape from the attempts that acquired it, or from the others if none did. Of several, the
// one with the lowest Skip wins, because contention and faults only add znodes.
func (h *History) findShapes() {
	acquired := map[trace.Hold]bool{}
	for _, a := range h.Attempts {
		acquired[a.Hold] = acquired[a.Hold] || a.Acquired
	}
	for _, a := range h.Attempts {
		if a.Acquired != acquired[a.Hold] {
			continue
		}
		z := h.choose(a)
		if z == nil {
			continue
		}
		shape := shapeOf(z)
		shape.Skip = slices.Index(shape.matching(a.created), z)
		if known, ok := h.shapes[a.Hold]; !ok || shape.Skip < known.Skip {
			h.shapes[a.Hold] = shape
		}
	}
}

// choose returns the one znode of an attempt that can exclude other clients, or nil if there is none or several.
func (h *History) choose(a *Attempt) *Znode {
	isInLock := func(z *Znode) bool { return strings.HasPrefix(z.Path+"/", a.Hold.Lock+"/") }
	isEphemeral := func(z *Znode) bool { return z.state.Mode == trace.EphemeralZnode }
	isContended := func(z *Znode) bool {
		return slices.ContainsFunc(h.users[z.Path], func(client trace.Node) bool { return client != a.Client })
	}
	isCreatedByOthers := func(z *Znode) bool {
		return slices.ContainsFunc(h.Attempts, func(other *Attempt) bool { return other.Client != a.Client && other.asksFor(z.Path) })
	}
	candidates := only(a.created, func(z *Znode) bool {
		isHeld := !a.Acquired || z.ExistsAfter(a.End)
		canExclude := isInLock(z) || isSequential(z) || isCreatedByOthers(z)
		return isHeld && canExclude && !z.isParent
	})
	for _, isLikelier := range []func(*Znode) bool{isInLock, isSequential, isEphemeral, isContended} {
		if likelier := only(candidates, isLikelier); len(likelier) > 0 {
			candidates = likelier
		}
	}
	if len(candidates) != 1 {
		return nil
	}
	z := candidates[0]
	isSharedData := z.state.Mode == trace.PersistentZnode && !isSequential(z) && z.state.Version > 0
	if isSharedData { // such as a counter, or the value of a compare-and-set lock
		return nil
	}
	return z
}

// asksFor reports whether the attempt has created a znode, or tried to.
func (a *Attempt) asksFor(path string) bool {
	return slices.ContainsFunc(a.requests, func(m trace.Msg) bool { return m.Path == path }) ||
		slices.ContainsFunc(a.created, func(z *Znode) bool { return z.Path == path })
}

func only(znodes []*Znode, keep func(*Znode) bool) []*Znode {
	return slices.DeleteFunc(slices.Clone(znodes), func(z *Znode) bool { return !keep(z) })
}
