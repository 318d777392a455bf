package lock

import "go.starlark.net/starlark"

// retryPause is the delay before an unanswered request is repeated.
var retryPause = starlark.MakeInt(200)

// repeat calls a function until it gets a reply, and returns LOST if the deadline passes first. The flag reports that
// the reply came before the deadline, but not on the first attempt.
func (l *Lock) repeat(t *starlark.Thread, a arguments) (v starlark.Value, retried bool, err error) {
	until, _ := a.of(1).(*deadline)
	for {
		if v, err = attempt(l, t, a); err != nil {
			return nil, false, err
		}
		if over := until != nil && until.passed(); over || !is[lost](v) {
			return v, retried && !over, nil
		}
		if !retried {
			retried = true
			remember(t, starlark.True)
		}
		if l.at.ZK == nil { // only ZooKeeper's client waits for a connection itself
			if _, err := l.wait(t, nil, retryPause); err != nil {
				return nil, false, err
			}
		}
	}
}

// retry repeats a request until it is answered, and returns the real reply.
func retry(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	v, _, err := l.repeat(t, a)
	return v, err
}

// surely is retry for releasing. If a repeated delete, eval or SQL write finds nothing to do, an earlier attempt is
// assumed to have done it.
func surely(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	v, retried, err := l.repeat(t, a)
	switch {
	case err != nil:
		return nil, err
	case is[lost](v):
		return starlark.False, nil
	case retried && l.mayHaveReleased && !is[*caught](v) && !bool(v.Truth()):
		return starlark.True, nil
	}
	return v, nil
}
