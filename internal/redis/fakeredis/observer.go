package fakeredis

import (
	"lockstep/internal/redis/rdcore"
	"lockstep/trace"
)

// keyInfo holds the last observed state of a key, which is needed to record its next change in the trace.
type keyInfo struct {
	event   int // number of the trace event that set the current expiry time, if any
	owner   trace.Node
	text    string
	expires int64
}

// traceObserver records a core's changes in the trace. It records expiry events even if the trace discards its history.
type traceObserver struct{ server *Server }

func (o traceObserver) KeyChanged(key string, k rdcore.Key) {
	o.server.keyWritten = o.server.keyWritten || key == o.server.currentKey
	if old, existed := o.server.keyInfo[key]; key == o.server.currentKey && (!existed || old.text != k.Text) {
		o.server.valueChanged = true
	}
	p := o.server.place
	t := p.Trace()
	entry := traceKey(t, key, k)
	info := keyInfo{event: t.Len() - 1, owner: entry.Owner, text: k.Text}
	if k.Volatile {
		info.expires = k.Expires
		if old := o.server.keyInfo[key]; old.expires == info.expires {
			info.event = old.event
		}
	}
	o.server.keyInfo[key] = info
	if !t.Kept() {
		return
	}
	if k.Volatile { // the key still exists during millisecond k.Expires
		entry.Expires = o.server.simTimeOf(p, k.Expires+1)
	}
	t.SetKey(p.Node(), key, entry)
}

func (o traceObserver) KeyDeleted(key string, expired bool) {
	p := o.server.place
	o.server.keyWritten = o.server.keyWritten || key == o.server.currentKey && !expired
	if expired {
		e := trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.KeyExpires, Path: key}}
		info := o.server.keyInfo[key]
		if info.owner != trace.NoNode {
			e.Kind, e.Peer, e.Key, e.Work = trace.Expired, info.owner, key, trace.WorkInfo{}
		}
		p.EventWithCause(info.event, e)
	}
	delete(o.server.keyInfo, key)
	p.Trace().SetKey(p.Node(), key, trace.Key{})
}

var keyKinds = [...]trace.KeyKind{rdcore.StringKind: trace.StringKey, rdcore.HashKind: trace.HashKey, rdcore.ListKind: trace.ListKey,
	rdcore.SetKind: trace.SetKey, rdcore.SortedSetKind: trace.SortedSetKey}

// traceKey returns the trace entry for a key, without its expiry time. The key's owner is the first client whose token
// appears in the value. A list, set or sorted set has an owner only if the key is itself a lock, because other
// collections usually hold the tokens of waiting clients.
func traceKey(t *trace.Trace, name string, k rdcore.Key) trace.Key {
	key := trace.Key{Kind: keyKinds[k.Kind], Text: k.Text, Owner: trace.NoNode, Expires: trace.Forever}
	if _, isLock := t.Permits[name]; isLock || !key.Kind.HasMembers() {
		if owners := t.Tokens(k.Text); len(owners) > 0 {
			key.Owner = owners[0]
		}
	}
	return key
}
