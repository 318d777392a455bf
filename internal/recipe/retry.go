package recipe

import "go.starlark.net/starlark"

// retryPause is the delay in milliseconds before an unanswered Redis or SQL request is repeated.
var retryPause = starlark.MakeInt(200)

// callUntilAnswered calls the function that was passed to "retry" or "surely" until it gets a reply. It returns LOST if
// the deadline in the "until" argument passes first. The result retried is true if more than one attempt was needed and
// the deadline has not passed.
func (l *Lock) callUntilAnswered(t *starlark.Thread, a arguments) (v starlark.Value, retried bool, err error) {
	until, _ := a.get(1).(*deadline)
	for {
		if v, err = attempt(l, t, a); err != nil {
			return nil, false, err
		}
		if expired := until != nil && until.passed(); expired || !is[lostReply](v) {
			return v, retried && !expired, nil
		}
		if !retried {
			retried = true
			retainOperands(t, starlark.True)
		}
		if l.place.ZK == nil { // only the ZooKeeper client blocks until it has reconnected
			if _, err := l.wait(t, nil, retryPause); err != nil {
				return nil, false, err
			}
		}
	}
}

// retry implements the "retry" built-in. It repeats a request until it is answered and returns the reply, or returns
// LOST if the deadline passes first.
func retry(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	v, _, err := l.callUntilAnswered(t, a)
	return v, err
}

// retryRelease implements the "surely" built-in, a variant of "retry" for releasing a lock. If a repeated "delete",
// "eval" or SQL write finds nothing to do, retryRelease assumes that an earlier attempt succeeded and returns True.
func retryRelease(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	v, retried, err := l.callUntilAnswered(t, a)
	switch {
	case err != nil:
		return nil, err
	case is[lostReply](v):
		return starlark.False, nil
	case retried && l.mayHaveReleased && !is[*caughtError](v) && !bool(v.Truth()):
		return starlark.True, nil
	}
	return v, nil
}
