package check

import (
	"strings"

	"lockstep/internal/check/store"
)

// lockZnodes decides which znodes an operator may delete as a Deletion fault.
//
// Those are the leaves below a lock's path, and the leaves elsewhere that exist only for a time: ephemeral and TTL
// znodes, and those that the recipe deletes itself. Any other znode outside a lock's path holds lasting data, such as
// an epoch, whose loss no lock could survive.
type lockZnodes struct {
	paths     map[string]int // number of permits, by the path of each lock
	temporary nameSet        // other znodes that the recipe is known to delete, without their numbers
}

func (l *lockZnodes) has(r *store.Record) bool {
	if r.Composite {
		return false
	}
	if r.Kind == store.Ephemeral || r.Kind == store.Volatile {
		return true
	}
	for path := range l.paths {
		if strings.HasPrefix(r.Name, path+"/") {
			return true
		}
	}
	return l.temporary != "" && l.temporary.has(withoutNumbers(r.Name))
}

// noteTemporaryZnodes records the znodes that a client's request has deleted and that m.deletable lacks. The search is
// then repeated, so that an operator can delete them too.
func (m *model) noteTemporaryZnodes(changes []store.Change) {
	for _, change := range changes {
		change.Composite = false // its children may have been deleted in the same multi
		if change.Type == store.Removed && !m.deletable.has(&change.Record) {
			m.observed.temporaryZnodes = m.observed.temporaryZnodes.with(withoutNumbers(change.Name))
		}
	}
}
