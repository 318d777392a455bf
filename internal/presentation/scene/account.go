package scene

import (
	"slices"
	"sort"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/service/account"
	"lockstep/trace"
)

// maxLookBackAccesses limits the search for fencing tokens and writes to this many of the latest accesses.
const maxLookBackAccesses = 32

// noToken stands for the highest token while there is none. The account accepts no negative token.
const noToken = -1

// An access is a read or write that the protected resource has answered.
type access struct {
	trace.AccountAccess
	request trace.Event // the Send event of the request
}

// recentAccesses returns the latest accesses to the protected resource, oldest first.
func (b *builder) recentAccesses() []access {
	entries := b.trace.Summary().Accesses
	end := sort.Search(len(entries), func(i int) bool { return entries[i].Event >= b.cursor.N() })
	var accesses []access
	for _, entry := range entries[max(0, end-maxLookBackAccesses):end] {
		reply := b.cursor.At(entry.Event)
		if request, ok := traceindex.Sent(b.cursor, &reply); ok {
			accesses = append(accesses, access{entry, request})
		}
	}
	return accesses
}

// addAccount adds the balance of the protected resource, the fencing tokens, and the writes that it has answered in the
// step. The step starts at the event numbered from.
func (b *builder) addAccount(from int) {
	i := slices.IndexFunc(b.Servers, func(s Server) bool { return s.Resource })
	if i < 0 {
		return
	}
	highest := int64(noToken)
	for _, a := range b.recentAccesses() {
		if a.request.Msg.HasToken() {
			highest = max(highest, a.request.Msg.Number)
		}
		b.noteToken(&a.request)
		if a.Refused {
			b.noteRejection(&a.request, highest)
		}
		isNotable := a.Write || a.Refused
		if isNotable && a.Event >= from {
			write := Message{From: a.Node, To: a.request.Peer, Label: describeAccess(&a.request.Msg), Rejected: a.Refused}
			write.Detail = describeFencedAccess(&a.request.Msg, highest)
			if a.Refused {
				write.Detail = i18n.JoinClauses(write.LongLabel(), msg.T("message.rejected"))
				write.Label = i18n.JoinClauses(write.Label, msg.T("message.rejected"))
			}
			b.Writes = append(b.Writes, write)
		}
	}
	for _, e := range b.inFlight {
		if e.Msg.Class == trace.Access {
			b.noteToken(&e)
			b.noteDelayedWrite(&e)
		}
	}
	b.Account = account.AccountAt(b.trace, b.cursor.N())
	b.Account.Shares = slices.DeleteFunc(b.Account.Shares, b.isForgotten)
	b.Servers[i].describeAccount(b.Account, highest)
	if highest >= 0 {
		b.MaxToken = b.Servers[i].Brief
	}
}

// describeAccount sets the notes of the protected resource. highestToken is negative if it has received no token.
func (s *Server) describeAccount(a *view.Account, highestToken int64) {
	balance := msg.T("account", "balance", a.Holds)
	s.Balance = balance
	s.Note = balance
	s.Brief = balance
	if a.Lost() > 0 {
		s.Note = msg.T("account.lost", "balance", a.Holds, "lost", a.Lost())
		s.Damage = msg.T("account.damage", "lost", a.Lost())
	}
	if highestToken >= 0 {
		token := msg.T("account.token", "token", story.Token(highestToken))
		s.Note = i18n.JoinClauses(s.Note, token)
		s.Brief = token
	}
}

// reduceToAccount removes the lock service from the scene of a run whose clients use only the account.
func (b *builder) reduceToAccount() {
	usesLockService := b.trace.Head().Counts.Total() > 0
	hasServerAndAccount := len(b.Servers) == 2 && b.Servers[1].Resource
	if usesLockService || !hasServerAndAccount {
		return
	}
	b.HideTimers()
	account := b.Servers[1].Node
	messages := slices.DeleteFunc(b.Messages, func(m Message) bool { return m.From != account && m.To != account })
	*b.Scene = Scene{Clients: b.Clients, Servers: b.Servers[1:], Messages: messages, Writes: b.Writes,
		Account: b.Account, Vacancy: msg.T("vacancy.none")}
}

// Resource returns the server of the account, or nil.
func (s *Scene) Resource() *Server {
	if i := slices.IndexFunc(s.Servers, func(s Server) bool { return s.Resource }); i >= 0 {
		return &s.Servers[i]
	}
	return nil
}

// HasOnlyAccount reports whether the scene has an account but no lock service.
func (s *Scene) HasOnlyAccount() bool { return len(s.Servers) == 1 && s.Servers[0].Resource }

// noteToken shows the fencing token of a request on the client that sent it, if the client still holds the lock.
func (b *builder) noteToken(request *trace.Event) {
	column, ok := b.column[request.Node]
	if !ok || !request.Msg.HasToken() {
		return
	}
	p := b.state.Procs[request.Node]
	if isOfCurrentHold := p.IsHolder() && request.At >= p.Since; isOfCurrentHold {
		b.Clients[column].Token = describeToken(request.Msg.Number)
	} else if !p.IsHolder() {
		b.Clients[column].Token = "" // the request supersedes an earlier rejection
	}
}

// noteDelayedWrite sets [Client.Writing] if a request in flight is a write that is held up.
func (b *builder) noteDelayedWrite(request *trace.Event) {
	if column, ok := b.column[request.Node]; ok && request.Msg.Op == trace.Set && b.isHeldUp(request) {
		b.Clients[column].Writing = request.Msg.Text
	}
}

// describeFencedAccess describes an access and its token, or returns "" if it has none. For highest, see describeTokenAgainst.
func describeFencedAccess(m *trace.Msg, highest int64) string {
	if !m.HasToken() {
		return ""
	}
	return i18n.JoinClauses(describeAccess(m), describeTokenAgainst(m.Number, highest))
}

func describeAccess(m *trace.Msg) string {
	if m.Op == trace.Set {
		return msg.T("message.write", "value", m.Text)
	}
	return msg.T("message.read")
}
