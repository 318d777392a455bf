package traits

import "lockstep/trace"

// ExpiredKey returns the key or row that expires in e, whether or not it has an owner. It reports false for any other event.
func ExpiredKey(e *trace.Event) (key string, ok bool) {
	if e.Kind == trace.Work && e.Work.Kind == trace.KeyExpires { // the key names no owner
		return e.Work.Path, true
	}
	return e.Key, ExpiresOwnedKey(e)
}

// ExpiresOwnedKey reports whether e is the expiry of a key or row that has an owner, which is e.Peer.
func ExpiresOwnedKey(e *trace.Event) bool { return e.Kind == trace.Expired && e.Key != "" }
