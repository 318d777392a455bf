package fakeredis

import (
	"lockstep/fakeredis/rdcore"
	"lockstep/trace"
)

// setting is when a key was set or renewed last, and by whom.
type setting struct {
	event int
	owner trace.Node
	text  string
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
	o.s.set[key] = setting{t.Len() - 1, shown.Owner, k.Text}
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
