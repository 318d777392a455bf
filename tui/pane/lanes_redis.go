package pane

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// What processes and Redis servers tell each other, in few cells.

// commandMessage says a command or its reply.
func (m *Moment) commandMessage(msg *trace.Msg) wording {
	what := msg.Op.String()
	if msg.Aim.AboutWait() || msg.Aim != trace.NoAim && msg.Op == trace.Command("EVAL") {
		what = msg.Aim.String()
	}
	if msg.Op == trace.Other && msg.Class == trace.Request {
		what, _, _ = strings.Cut(plain(msg.Text), " ")
	} else if msg.Op == trace.Other {
		what = msg.Aim.String()
	}
	key := "lane.command." + what
	if msg.Class == trace.Reply || msg.Class == trace.UpkeepDone {
		key = "lane.answer." + what
		switch {
		case msg.Err == trace.Taken || msg.Err == trace.NotOwned || msg.Err == trace.TooLate:
			key = "lane.answer.refused"
		case msg.Err != "":
			key = "lane.answer.error"
		case (msg.Aim == trace.Wipe || msg.Aim == trace.Block || msg.Aim == trace.Transact) && msg.Number == 0:
			key += ".0"
		}
	}
	if !paneText.Has(key) {
		key = "lane.answer"
		if msg.Class == trace.Request {
			key = "lane.command"
		}
	}
	whole := plain(m.Teller.Command(msg))
	return m.forms(key, "text", whole, "key", plain(msg.Path), "name", what, "err", plain(msg.Err))
}

// sentinelsTalk turns a message between sentinels into what it is part of: whether the master is down, or the
// votes for who will replace it.
func (m *Moment) sentinelsTalk(r *row) bool {
	alone := *r
	switch r.msg.Op {
	case trace.AskDown, trace.IsDown:
		r.key, r.pairs = "lane.suspects", []string{"about", plain(m.Trace().Name(r.msg.About))}
	case trace.AskVote, trace.GiveVote:
		r.key = "lane.votes"
	default:
		return false
	}
	r.shape, r.alone = talk, &alone
	return true
}

// severalRows is how many rows back one of the same command is looked for: two may ask at once, and each may get
// different answers.
const severalRows = 6

// asksSeveral adds a command to the row of the same command to another server, and a reply to that of the same
// reply: who asks one master after the other does one thing. It reports whether there is such a row. That of a command
// stands where the first was sent, so that no reply comes before it.
func (g *gatherer) asksSeveral(r *row) bool {
	_, apart := g.chain[r.event]
	if r.shape != arrow || !r.msg.IsCommand() || apart || r.event >= g.m.From && g.m.N()-g.m.From <= 1 {
		return false
	}
	for i := len(g.rows) - 1; i >= max(0, len(g.rows)-severalRows); i-- {
		o := &g.rows[i]
		if _, apart := g.chain[o.event]; apart || o.shape != arrow || o.who != r.who || o.msg != r.msg ||
			(o.event >= g.m.From) != (r.event >= g.m.From) || slices.Contains(o.ends(), r.from) && slices.Contains(o.ends(), r.to) {
			continue
		}
		if o.to == r.to && o.in() {
			o.join(r)
			return true
		}
		if o.from == r.from && o.out() {
			first := *o
			first.join(r)
			first.event, first.at = r.event, r.at
			g.rows, g.sorts = slices.Delete(g.rows, i, i+1), slices.Delete(g.sorts, i, i+1)
			g.rows, g.sorts = append(g.rows, first), append(g.sorts, rowSort{})
			return true
		}
	}
	return false
}

// insists reports whether a sentinel tells a dead server in vain what another has told it in vain: one row is enough.
func (g *gatherer) insists(r *row) bool {
	if len(g.rows) == 0 || r.shape != lost || r.msg.Class != trace.Peer {
		return false
	}
	last := &g.rows[len(g.rows)-1]
	return last.shape == lost && last.msg == r.msg && last.to == r.to && last.event >= g.m.From == (r.event >= g.m.From)
}
