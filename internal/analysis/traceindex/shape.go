package traceindex

import (
	"slices"
	"strings"
	"unicode"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// A Shape is what the own znodes of a lock have in common. It lets a run recognize the request for the next one before
// the reply is known.
type Shape struct {
	form
	Skip int // the number of znodes of this shape that an attempt creates before its own

	markers []string // the stems of other znodes that have the same form
}

// A form holds the properties of a znode that do not depend on its name, which may contain a client's name or a random ID.
type form struct {
	Op         trace.Op // Create or Multi
	Sequential bool

	parent string
	mode   trace.ZnodeMode
}

func formOf(z *Znode) form {
	return form{Op: z.Request.Op, Sequential: isSequential(z), parent: zk.Parent(z.Path), mode: z.State.Mode}
}

func isSequential(z *Znode) bool {
	return z.Request.Append || z.Request.Op == trace.Multi && lockname.IsSequential(z.Path)
}

// stem returns the letters with which a znode's name starts, such as "lock" for /a/lock-0000000007.
func stem(path string) string {
	name := path[strings.LastIndexByte(path, '/')+1:]
	return strings.TrimSuffix(name, strings.TrimLeftFunc(name, unicode.IsLetter))
}

// Requests reports whether a request asks for a znode of this shape. A trace does not hold the operations of a multi in
// typed form, so every multi matches a shape that a multi creates.
func (s Shape) Requests(m *trace.Msg) bool {
	if m.Class != trace.Request || m.Op != s.Op {
		return false
	}
	if m.Op == trace.Multi {
		return true
	}
	parent := zk.Parent(m.Path + "0") // the name of a sequential znode may be only its number
	return s.form == form{m.Op, m.Append, parent, m.Mode} && !slices.Contains(s.markers, stem(m.Path))
}

// matching returns the znodes that have this shape.
func (s Shape) matching(znodes []*Znode) []*Znode {
	return only(znodes, func(z *Znode) bool { return formOf(z) == s.form && !slices.Contains(s.markers, stem(z.Path)) })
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
func (x *Index) Shape(hold trace.Hold) (Shape, bool) {
	s, ok := x.shapes[hold]
	return s, ok
}

// StartsWith reports whether the attempt's first request with the shape's operation asked for its own znode.
func (a *Attempt) StartsWith(s Shape) bool {
	i := slices.IndexFunc(a.requests, func(m trace.Msg) bool { return m.Op == s.Op })
	return i >= 0 && s.Skip == 0 && s.Requests(&a.requests[i])
}

// findShapes learns each hold's shape from the attempts that acquired it, or from the others if none did.
func (x *Index) findShapes() {
	acquired := map[trace.Hold]bool{}
	for _, a := range x.Attempts {
		acquired[a.Hold] = acquired[a.Hold] || a.Acquired
	}
	examples := map[trace.Hold][]example{}
	for _, a := range x.Attempts {
		if a.Acquired != acquired[a.Hold] {
			continue
		}
		if z := x.choose(a); z != nil {
			examples[a.Hold] = append(examples[a.Hold], example{a, z})
		}
	}
	for hold, all := range examples {
		x.shapes[hold] = shapeOf(all)
	}
}

// An example is an attempt whose own znode is known.
type example struct {
	attempt *Attempt
	own     *Znode
}

// shapeOf returns the shape of the examples' znodes. The lowest Skip wins, because contention and faults only add znodes.
func shapeOf(examples []example) (best Shape) {
	isOwnStem := map[string]bool{}
	for _, e := range examples {
		isOwnStem[stem(e.own.Path)] = true
	}
	var markers []string
	for _, e := range examples {
		for _, z := range e.attempt.created {
			if s := stem(z.Path); !isOwnStem[s] && !slices.Contains(markers, s) {
				markers = append(markers, s)
			}
		}
	}
	for i, e := range examples {
		shape := Shape{form: formOf(e.own), markers: markers}
		shape.Skip = slices.Index(shape.matching(e.attempt.created), e.own)
		if i == 0 || shape.Skip < best.Skip {
			best = shape
		}
	}
	return best
}

// choose returns the one znode of an attempt that can exclude other clients, or nil if there is none or several.
func (x *Index) choose(a *Attempt) *Znode {
	isInLock := func(z *Znode) bool { return strings.HasPrefix(z.Path+"/", a.Hold.Lock+"/") }
	isEphemeral := func(z *Znode) bool { return z.State.Mode == trace.EphemeralZnode }
	isCreatedByOthers := func(z *Znode) bool {
		return slices.ContainsFunc(x.Attempts, func(other *Attempt) bool { return other.Client != a.Client && other.asksFor(z.Path) })
	}
	candidates := only(a.created, func(z *Znode) bool {
		isHeld := !a.Acquired || z.ExistsAfter(a.End)
		canExclude := isInLock(z) || isSequential(z) || isCreatedByOthers(z)
		return isHeld && canExclude && !z.IsParent
	})
	isMutex := func(z *Znode) bool { return isCreatedByOthers(z) && (isEphemeral(z) || z.Deleted != Never) }
	isReleased := func(z *Znode) bool { return a.ReleaseEnd != Never && !z.ExistsAfter(a.ReleaseEnd) }
	for _, isLikelier := range []func(*Znode) bool{isMutex, isInLock, isSequential, isEphemeral, x.isContended, isReleased} {
		if likelier := only(candidates, isLikelier); len(likelier) > 0 {
			candidates = likelier
		}
	}
	if len(candidates) != 1 {
		return nil
	}
	z := candidates[0]
	if IsSharedData(z.Path, z.State) {
		return nil
	}
	return z
}

// isContended reports whether a client other than its creator has named z in a request.
func (x *Index) isContended(z *Znode) bool {
	return slices.ContainsFunc(x.users[z.Path], func(client trace.Node) bool { return client != z.State.Creator })
}

// asksFor reports whether the attempt has created a znode, or tried to.
func (a *Attempt) asksFor(path string) bool {
	return slices.ContainsFunc(a.requests, func(m trace.Msg) bool { return m.Path == path }) ||
		slices.ContainsFunc(a.created, func(z *Znode) bool { return z.Path == path })
}

func only(znodes []*Znode, keep func(*Znode) bool) []*Znode {
	return slices.DeleteFunc(slices.Clone(znodes), func(z *Znode) bool { return !keep(z) })
}
