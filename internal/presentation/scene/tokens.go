package scene

import (
	"lockstep/internal/analysis/story"
	"lockstep/trace"
	"lockstep/zk"
)

// A creation identifies a znode by its creator and its czxid.
type creation struct {
	client trace.Node
	czxid  int64
}

// tokenSource finds out whether the clients of a run use the czxids of their znodes as fencing tokens.
type tokenSource struct {
	created map[creation]string // the parent of each znode
	parents map[string]bool     // the znodes whose children have supplied a token
	refuted bool                // some token is not a czxid, so any match is a coincidence
}

func newTokenSource() tokenSource {
	return tokenSource{created: map[creation]string{}, parents: map[string]bool{}}
}

// note records the next event of the run.
func (t *tokenSource) note(e *trace.Event) {
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		if z.New.Mode == trace.EphemeralZnode {
			t.created[creation{z.New.Creator, z.New.Czxid}] = zk.Parent(z.Key.Path)
		}
	}
	if e.Kind != trace.Send || !e.Msg.HasToken() {
		return
	}
	if parent, ok := t.created[creation{e.Node, e.Msg.Number}]; ok {
		t.parents[parent] = true
	} else {
		t.refuted = true
	}
}

// addZnodeTokens shows on each znode of a lock the fencing token that it gives its owner.
func (b *builder) addZnodeTokens() {
	if b.tokens.refuted {
		return
	}
	for i := range b.Entries {
		e := &b.Entries[i]
		if z := b.znode(e.Path); z.Mode == trace.EphemeralZnode && b.tokens.parents[zk.Parent(e.Path)] {
			e.Value = describeToken(z.Czxid)
			e.briefValue = e.Value
		}
	}
}

func describeToken(token int64) string { return msg.T("token", "token", story.Token(token)) }

// describeTokenAgainst describes a token and, if the account has seen a higher one, that one too.
func describeTokenAgainst(token, highest int64) string {
	if highest < 0 || token >= highest {
		return describeToken(token)
	}
	return describeToken(token) + " < " + story.Token(highest)
}

// noteRejection shows why the account has rejected a client's token, until the client starts over or crashes.
func (b *builder) noteRejection(request *trace.Event, highest int64) {
	const maxCompared = 9_999 // a client's box has no room for two longer tokens
	column, ok := b.column[request.Node]
	if !ok || !request.Msg.HasToken() {
		return
	}
	p := b.state.Procs[request.Node]
	holdsAgain := p.IsHolder() && request.At < p.Since
	if holdsAgain || p.Phase == trace.Acquiring || p.Health == trace.Crashed {
		return
	}
	if highest > maxCompared {
		highest = noToken
	}
	b.Clients[column].Token = describeTokenAgainst(request.Msg.Number, highest)
}
