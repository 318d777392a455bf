package comparability

import "reflect"

// DoesSameWork reports whether two runs acquire a lock equally often or, if they acquire none, finish equally many jobs.
func (o RunOutcome) DoesSameWork(other RunOutcome) bool {
	if o.Acquisitions == 0 && other.Acquisitions == 0 {
		return o.Finished == other.Finished
	}
	return o.Acquisitions == other.Acquisitions
}

// EndsLike reports whether two runs do the same work, and leave their clients in the same states.
func (o RunOutcome) EndsLike(other RunOutcome) bool {
	if !o.DoesSameWork(other) {
		return false
	}
	o.Finished = other.Finished // a holder that crashes has done the work of an acquisition
	o.Setting = other.Setting
	return reflect.DeepEqual(o, other)
}

// mayHideFailure reports whether a client is left without the lock for a reason that could be the lock's fault.
func (o RunOutcome) mayHideFailure() bool { return o.Waiting+o.FailedAcquires > 0 }

// SucceedsLike reports whether two runs did the same work, and did it correctly. Otherwise a lock would look cheap for
// the work that it left undone.
func (o RunOutcome) SucceedsLike(other RunOutcome) bool {
	return o.EndsLike(other) && !o.IsFlawed() && !o.mayHideFailure()
}

// IsComparableTo reports whether the costs of two runs may be ranked. Every format asks it before it names a winner or a ratio.
func (o RunOutcome) IsComparableTo(other RunOutcome) bool {
	return o.Setting.Matches(other.Setting) && o.SucceedsLike(other)
}
