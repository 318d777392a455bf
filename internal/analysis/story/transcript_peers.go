package story

import (
	"strconv"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// This file describes server-to-server messages for the transcript.

// Zxid formats a transaction ID as ZooKeeper does in its logs.
func Zxid(zxid int64) string { return "0x" + strconv.FormatInt(zxid, 16) }

// Epoch returns the epoch of a zxid in decimal.
func Epoch(zxid int64) string { return strconv.FormatInt(zxid>>32, 10) }

// describeProposal describes a transaction based on the request that caused it, as in "create lock-0".
func (nr Narrator) describeProposal(c *trace.Cursor, e *trace.Event) string {
	var what string
	switch from := fact.Origin(c, *e); {
	case fact.ProposesExpiry(c, e):
		what = nr.Say("peer.expires")
	case from.Kind == trace.Expired || from.N == e.N:
	case from.Msg.Class == trace.Open:
		what = nr.Say("peer.opens")
	case from.Msg.Class == trace.Close:
		what = nr.Say("peer.closes")
	default:
		what = Operation(from.Msg.Op.String())
	}
	if e.Msg.Path != "" {
		what += " " + ShortName(e.Msg.Path)
	}
	return strings.TrimSpace(what)
}

// describePeerMessage describes a server-to-server message.
func (nr Narrator) describePeerMessage(c *trace.Cursor, e *trace.Event) string {
	m := &e.Msg
	if m.Class == trace.PeerPing {
		return nr.Say("peer.ping")
	}
	who := c.Trace().Name(m.About)
	args := []string{"text", m.Text, "zxid", Zxid(m.Zxid), "epoch", Epoch(m.Zxid), "number", strconv.FormatInt(m.Number, 10), "who", who, "what", ""}
	key := "peer." + m.Op.String()
	switch {
	case m.Op == trace.Propose || m.Op == trace.Forward:
		if args[len(args)-1] = nr.describeProposal(c, e); args[len(args)-1] == "" {
			key += ".bare"
		}
	case fact.AcknowledgesLeader(m):
		key += ".leader"
	case m.Op == trace.AnnounceLeader && m.About == sender(e):
		key += ".itself"
	}
	if e.Kind == trace.Send && nr.messages()[key+".send"] != "" {
		key += ".send"
	}
	return nr.Say(key, args...)
}
