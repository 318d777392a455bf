package judge

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

type znode struct {
	owner          *Client // its creator, or nil
	round, session int     // of the owner at that time
	mode           trace.ZnodeMode
	position       string // of its create in the program, or ""
	isClaim        bool   // its owner holds or queues for the lock with it
	unreleased     bool   // its owner's release has returned without sending a request
}

func (s *State) changeZnode(c *Client, e Event) {
	if s.layout.contains(e.Path) {
		clear(s.repeated)
	}
	for _, o := range s.Clients {
		o.fireWatches(e)
	}
	switch e.Kind {
	case Created:
		z := &znode{owner: c, mode: e.Mode, position: e.Text}
		if c != nil {
			z.round = c.round
			z.session = c.session
			belongsToTask := e.MayBeTask && !isWithin(e.Path, s.layout.Lock)
			z.isClaim = s.layout.isClaim(e.Path, e.Mode) && !belongsToTask
		}
		s.znodes[e.Path] = z
		if z.isClaim {
			s.endStall()
		}
	case Deleted:
		z := s.znodes[e.Path]
		if z.owner != c && z.isNeeded() {
			s.noteTheft(c, z.owner, e)
		}
		if z.isClaim {
			z.owner.abandonWatches()
			s.forgetSleeps(z.owner)
			s.endStall()
		}
		s.noteDeletion(c, e.Path)
		delete(s.znodes, e.Path)
	}
}

// isClaim reports whether a client holds or queues for the lock with a znode that it has created. If the layout shows no
// claims, it guesses from the kind of znode.
func (l *Layout) isClaim(path string, mode trace.ZnodeMode) bool {
	if len(l.Claims) == 0 {
		return mode == trace.EphemeralZnode || lockname.IsSequential(path)
	}
	isUnique := l.HasUniqueNames && zk.Parent(path) == l.Lock
	return isUnique || l.Claims[ClaimKey(path)]
}

// isNeeded reports whether z is a claim whose owner still uses the lock. Any client may clean up the other znodes.
func (z *znode) isNeeded() bool { return z.isClaim && z.owner.Active() && !z.owner.Stale }

// isForeignClaim reports whether path is the claim of a client other than c.
func (s *State) isForeignClaim(path string, c *Client) bool {
	z := s.znodes[path]
	return z != nil && z.isClaim && z.owner != c
}

// noteTheft records that a client has deleted another one's znode. That is a violation in itself only if the owner holds
// the lock, but it explains a later one in any case.
func (s *State) noteTheft(thief, owner *Client, e Event) {
	owner.Robbed = true
	if s.robbedHolder {
		return
	}
	s.robbedHolder = owner.Holds()
	reason := DeletedForeign
	if cause.OfDeletion(cause.Deletion{FollowsLoss: thief.repeatsDelete}).Kind == cause.RepeatedDelete {
		reason = DeletedAgain
	} else if owner.Holds() {
		reason = DeletedHolders
	}
	s.theft = withPosition(thief.becauseOf(reason, owner, e.Path), DeletePosition, e.Text)
	if thief.Stale && thief.Phase != trace.Acquiring {
		s.theft = append(s.theft, thief.because(ReleasedLate, ""))
	}
}

// checkTheft reports a deletion of the holder's znode that did not lead to a second holder in this run.
func (s *State) checkTheft() {
	if s.robbedHolder {
		s.report(Violation{Property: Ownership, Symptom: Theft, Reasons: s.theft})
	}
}

// Claims returns the sorted paths of the znodes with which clients hold or queue for the lock.
func (s *State) Claims() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.znodes)), func(path string) bool { return !s.znodes[path].isClaim })
}

// HasClaim reports whether a client owns a claim.
func (s *State) HasClaim(c *Client) bool {
	return s.anyClaim(func(path string) bool { return s.znodes[path].owner == c })
}

// IsClaimOf reports whether path is a claim of c.
func (s *State) IsClaimOf(path string, c *Client) bool {
	z := s.znodes[path]
	return z != nil && z.isClaim && z.owner == c
}

// anyClaim reports whether some claim matches. Unlike [State.Claims], it is cheap enough for every event of a lock that creates
// thousands of znodes.
func (s *State) anyClaim(matches func(path string) bool) bool {
	for path, z := range s.znodes {
		if z.isClaim && matches(path) {
			return true
		}
	}
	return false
}

// ClaimsOf returns a client's claims. Those of one queue are adjacent, and in the order of their creation.
func (s *State) ClaimsOf(c *Client) []string {
	paths := slices.DeleteFunc(s.Claims(), func(path string) bool { return s.znodes[path].owner != c })
	slices.SortStableFunc(paths, func(a, b string) int {
		return cmp.Or(strings.Compare(ClaimKey(a), ClaimKey(b)), strings.Compare(zk.SequenceNumber(a), zk.SequenceNumber(b)))
	})
	return paths
}

// MayHaveClaim reports whether a client has a claim, or the lock keeps its state in a way that the layout does not show.
func (s *State) MayHaveClaim(c *Client) bool {
	return len(s.layout.Claims) == 0 || s.HasClaim(c)
}

// leakedZnodes returns two remaining znodes with similar names that one session has created in different rounds, or nil.
func (s *State) leakedZnodes() []string {
	type series struct {
		owner   *Client
		session int
		pattern string
	}
	first := map[series]string{}
	for _, path := range slices.Sorted(maps.Keys(s.znodes)) {
		z := s.znodes[path]
		key := series{z.owner, z.session, PathPattern(path)}
		switch other, seen := first[key]; {
		case z.round == 0: // no acquire has created it
		case z.owner.Fault != 0: // a fault may have prevented the cleanup
		case !seen:
			first[key] = path
		case s.znodes[other].round != z.round:
			return []string{other, path}
		}
	}
	return nil
}
