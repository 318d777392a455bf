package pane

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// This file labels and merges the rows of Redis and database commands, their replies, and sentinel messages.

// commandLabel returns the label of a Redis or database command, or of its reply.
func (m *Moment) commandLabel(msg *trace.Msg) textForms {
	name := msg.Op.String()
	if msg.Purpose.AboutWait() || msg.Purpose != trace.NoPurpose && msg.Op == trace.Command("EVAL") {
		name = msg.Purpose.String()
	}
	if msg.Op == trace.Other && msg.Class == trace.Request {
		name, _, _ = strings.Cut(msg.Text, " ")
	} else if msg.Op == trace.Other {
		name = msg.Purpose.String()
	}
	key := "lane.command." + name
	if msg.Class == trace.Reply || msg.Class == trace.UpkeepDone {
		key = "lane.answer." + name
		switch {
		case msg.Err == trace.Taken || msg.Err == trace.NotOwned || msg.Err == trace.TooLate:
			key = "lane.answer.refused"
		case msg.Err != "":
			key = "lane.answer.error"
		case (msg.Purpose == trace.ForceDelete || msg.Purpose == trace.Block || msg.Purpose == trace.Transact) && msg.Number == 0:
			key += ".0"
		}
	}
	if !paneText.Has(key) {
		key = "lane.answer"
		if msg.Class == trace.Request {
			key = "lane.command"
		}
	}
	command := m.Narrator.Command(msg)
	return m.forms(key, "text", command, "key", msg.Path, "name", name, "err", msg.Err)
}

// summarizeSentinels converts r to a summary row if it is a message in which sentinels agree that the master is down or
// vote on a failover. The result is true if r was converted.
func (m *Moment) summarizeSentinels(r *row) bool {
	original := *r
	switch r.msg.Op {
	case trace.AskDown, trace.IsDown:
		r.kind = rowSuspicion
		r.key, r.args = "lane.suspects", []string{"about", m.Trace().Name(r.msg.About)}
	case trace.AskVote, trace.GiveVote:
		r.kind = rowVotes
		r.key = "lane.votes"
	default:
		return false
	}
	r.shape, r.original = shapeExchange, &original
	return true
}

// commandMergeWindow is the number of most recently added rows that mergeCommand searches. It is large enough to span
// the rows of two clients that send commands at the same time and get different replies.
const commandMergeWindow = 6

// mergeCommand merges the command or reply r into an existing row, and returns true if it did. That row must hold an
// identical message between the same client and another server. In this way, a command that is sent to each master in
// turn appears as one operation. A merged command moves to the position of its earliest message, so that no reply
// precedes it.
func (g *rowGrouper) mergeCommand(r *row) bool {
	_, inChain := g.chain[r.event]
	if r.shape != shapeArrow || !r.msg.IsCommand() || inChain || r.event >= g.m.From && g.m.N()-g.m.From <= 1 {
		return false
	}
	for i := len(g.rows) - 1; i >= max(0, len(g.rows)-commandMergeWindow); i-- {
		o := &g.rows[i]
		if _, inChain := g.chain[o.event]; inChain || o.shape != shapeArrow || o.client != r.client || o.msg != r.msg ||
			(o.event >= g.m.From) != (r.event >= g.m.From) || slices.Contains(o.ends(), r.from) && slices.Contains(o.ends(), r.to) {
			continue
		}
		if o.to == r.to && o.canFanIn() {
			o.join(r)
			return true
		}
		if o.from == r.from && o.canFanOut() {
			first := *o
			first.join(r)
			first.event, first.at = r.event, r.at
			first.group = groupKey{}
			g.rows = append(slices.Delete(g.rows, i, i+1), first)
			return true
		}
	}
	return false
}

// isDuplicateLoss reports whether r and the most recently added row show the loss of the same server-to-server message.
// This happens when several sentinels send the same message to a crashed server. Only one of the rows is drawn.
func (g *rowGrouper) isDuplicateLoss(r *row) bool {
	if len(g.rows) == 0 || r.shape != shapeLost || r.msg.Class != trace.Peer {
		return false
	}
	last := &g.rows[len(g.rows)-1]
	return last.shape == shapeLost && last.msg == r.msg && last.to == r.to && last.event >= g.m.From == (r.event >= g.m.From)
}
