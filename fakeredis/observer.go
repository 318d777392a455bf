package fakeredis

import (
	"lockstep/fakeredis/rdcore"
	"lockstep/trace"
)

// setting is what the trace needs to know about a key's past.
type setting struct {
	event   int // that set its current expiry
	owner   trace.Node
	text    string
	expires int64
}

// observer puts what changes in a core into the trace. That a key expires is an event in every trace.
type observer struct{ s *Server }

func (o observer) KeyChanged(key string, k rdcore.Key) {
	o.s.wrote = o.s.wrote || key == o.s.subject
	if old, existed := o.s.set[key]; key == o.s.subject && (!existed || old.text != k.Text) {
		o.s.newValue = true
	}
	p := o.s.place
	t := p.Trace()
	shown := traceKey(t, key, k)
	set := setting{event: t.Len() - 1, owner: shown.Owner, text: k.Text}
	if k.Volatile {
		set.expires = k.Expires
		if old := o.s.set[key]; old.expires == set.expires {
			set.event = old.event
		}
	}
	o.s.set[key] = set
	if !t.Kept() {
		return
	}
	if k.Volatile { // it is there until the end of that millisecond
		shown.Expires = o.s.when(p, k.Expires+1)
	}
	t.SetKey(p.Node(), key, shown)
}

func (o observer) KeyDeleted(key string, expired bool) {
	p := o.s.place
	o.s.wrote = o.s.wrote || key == o.s.subject && !expired
	if expired {
		e := trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.Deed{What: trace.KeyExpires, Path: key}}
		set := o.s.set[key]
		if set.owner != trace.NoNode {
			e.Kind, e.Peer, e.Key, e.Work = trace.Expired, set.owner, key, trace.Deed{}
		}
		p.EventBecause(set.event, e)
	}
	delete(o.s.set, key)
	p.Trace().SetKey(p.Node(), key, trace.Key{})
}

var keyKinds = [...]trace.KeyKind{rdcore.StringKind: trace.StringKey, rdcore.HashKind: trace.HashKey, rdcore.ListKind: trace.ListKey,
	rdcore.SetKind: trace.SetKey, rdcore.SortedSetKind: trace.SortedSetKey}

// traceKey returns a key as a trace shows it, except for its expiry. A collection under another name than a lock's
// has no owner, because it usually lists waiters.
func traceKey(t *trace.Trace, name string, k rdcore.Key) trace.Key {
	key := trace.Key{Kind: keyKinds[k.Kind], Text: k.Text, Owner: trace.NoNode, Expires: trace.Forever}
	if _, isLock := t.Places[name]; isLock || !key.Kind.HasMembers() {
		if owners := t.Tokens(k.Text); len(owners) > 0 {
			key.Owner = owners[0]
		}
	}
	return key
}
