package pane

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// This file merges the rows of messages between servers, which would otherwise fill the diagram. Identical messages
// that arrive at the same time share a row. In an election, votes that are close together share one row, and each
// follower's synchronization with the leader takes one more. Election messages are not summarized if the current step
// consists of a single message.

// fansWith reports whether r and o can be drawn as a single row. That is the case if the same message goes from one
// server to several, or from several to one, at the same time.
func (r *row) fansWith(o *row) bool {
	same := r.shape == shapeArrow && o.shape == shapeArrow && r.key == "" && o.key == "" && r.msg.Class == trace.Peer &&
		r.msg == o.msg && r.at == o.at && o.from != o.to && len(o.fan) == 0
	return same && (r.canFanOut() && r.from == o.from && !slices.Contains(r.ends(), o.to) ||
		r.canFanIn() && r.to == o.to && !slices.Contains(r.ends(), o.from))
}

// duplicates reports whether r and o are the same message between the same two servers, as when a partitioned server
// resends its votes. It reports false if only one of the two rows belongs to the current step.
func (r *row) duplicates(o *row, m *Moment) bool {
	return r.shape == o.shape && r.key == "" && o.key == "" && len(r.fan) == 0 && r.msg.Class == trace.Peer && r.msg == o.msg &&
		r.from == o.from && r.to == o.to && (r.shape == shapeInFlight || r.at == o.at) && (r.event >= m.From) == (o.event >= m.From)
}

// canFanOut and canFanIn report whether r has a single sender and a single recipient, respectively. Both are true for a
// single message.
func (r *row) canFanOut() bool { return len(r.fan) == 0 || !r.fanIn }

func (r *row) canFanIn() bool { return len(r.fan) == 0 || r.fanIn }

// ends returns the senders of a fan-in, the recipients of a fan-out, or both ends of a single message.
func (r *row) ends() []trace.Node {
	if len(r.fan) > 0 && r.fanIn {
		return append([]trace.Node{r.from}, r.fan...)
	}
	if len(r.fan) > 0 {
		return append([]trace.Node{r.to}, r.fan...)
	}
	return []trace.Node{r.from, r.to}
}

// join adds the message in other to r, making r a fan if it is not one already.
func (r *row) join(other *row) {
	if r.from == other.from {
		r.fan = append(r.fan, other.to)
	} else {
		r.fanIn = true
		r.fan = append(r.fan, other.from)
	}
	r.count++
}

// When addElection looks for a summary row to merge with, it searches at most maxElectionRows rows and at most
// maxElectionTime of the run.
const (
	maxElectionRows = 12
	maxElectionTime = trace.Time(1e9)
)

// summarizeElection converts r to a summary row if it is a message of a ZooKeeper election or a sentinel failover. A
// summary row stands for a whole exchange, such as the voting or one follower's synchronization with the leader. The
// result is true if r was converted.
func (m *Moment) summarizeElection(r *row) bool {
	if r.shape != shapeArrow || r.msg.Class != trace.Peer {
		return false
	}
	if m.summarizeSentinels(r) {
		return true
	}
	follower, leader, epoch := r.to, r.from, ""
	key := "lane.joins"
	switch op := r.msg.Op; {
	case op == trace.Vote || op == trace.AnnounceLeader:
		original := *r
		r.shape, r.key, r.original = shapeExchange, "lane.votes", &original
		r.kind = rowVotes
		return true
	case op == trace.JoinLeader || op == trace.AckEpoch || op == trace.Ack && uint32(r.msg.Zxid) == 0:
		follower, leader = r.from, r.to
	case op == trace.NewEpoch:
		epoch = strconv.FormatInt(r.msg.Number, 10)
	case op == trace.NewLeader:
		epoch = story.Epoch(r.msg.Zxid)
	case op == trace.UpToDate:
		key = "lane.follows"
	case op == trace.SendDiff || op == trace.SendTrunc || op == trace.SendSnap:
	default:
		return false
	}
	original := *r
	r.shape, r.key, r.from, r.to, r.original = shapeExchange, key, follower, leader, &original
	r.args = []string{"who", m.Trace().Name(follower), "leader", m.Trace().Name(leader), "epoch", epoch}
	return true
}

// addPeer adds a message between servers, merging it into an existing row if possible.
func (g *rowGrouper) addPeer(r row) {
	if _, inChain := g.chain[r.event]; !inChain {
		single := g.m.N()-g.m.From <= 1 && g.m.Cursor.At(g.m.N()-1).Kind.HasMsg()
		if !single && g.m.summarizeElection(&r) {
			g.addElection(r)
			return
		}
		for i := len(g.rows) - 1; i >= max(0, len(g.rows)-mergeWindow); i-- {
			o := &g.rows[i]
			if _, inChain := g.chain[o.event]; inChain {
				continue
			}
			if o.duplicates(&r, g.m) {
				o.count++
				return
			}
			if o.fansWith(&r) {
				o.join(&r)
				return
			}
		}
	}
	g.rows = append(g.rows, r)
}

// involvesAllServers reports whether r summarizes an exchange that is not limited to one pair of nodes: a vote, or the
// sentinels' agreement that the master is down.
func (r *row) involvesAllServers() bool { return r.kind == rowVotes || r.kind == rowSuspicion }

// addElection adds a row that summarizeElection has rewritten, merging it into an existing summary if possible.
func (g *rowGrouper) addElection(r row) {
	inStep := r.event >= g.m.From
	for i := len(g.rows) - 1; i >= max(0, len(g.rows)-maxElectionRows); i-- {
		o := &g.rows[i]
		if o.at-r.at > maxElectionTime {
			break
		}
		if o.shape != shapeExchange || inStep != (o.event >= g.m.From) {
			continue
		}
		votes := r.involvesAllServers() && o.kind == r.kind
		if votes {
			for _, n := range []trace.Node{r.from, r.to} {
				if n != o.from && n != o.to && !slices.Contains(o.fan, n) {
					o.fan = append(o.fan, n)
				}
			}
		}
		samePair := !r.involvesAllServers() && !o.involvesAllServers() && o.from == r.from && o.to == r.to
		if samePair && o.args[5] == "" {
			o.args[5] = r.args[5]
		}
		if votes || samePair {
			o.count++
			return
		}
	}
	g.rows = append(g.rows, r)
}

// peerLabel returns the label of a message between servers.
func (m *Moment) peerLabel(msg *trace.Msg) textForms {
	base := ""
	if msg.Path != "" {
		base = story.ShortName(msg.Path)
	}
	text := msg.Text[:min(len(msg.Text), maxLabelBytes)]
	first, _, _ := strings.Cut(text, " ")
	key := "lane.peer." + msg.Op.String()
	switch {
	case msg.Op == trace.Ack && uint32(msg.Zxid) == 0:
		key += ".leader"
	case (msg.Op == trace.Propose || msg.Op == trace.Forward) && base == "":
		key += ".session"
	}
	return m.forms(key, "text", text, "word", first, "zxid", m.formatZxid(msg.Zxid), "count", strconv.FormatUint(uint64(uint32(msg.Zxid)), 10),
		"name", base, "who", m.Trace().Name(msg.About), "epoch", strconv.FormatInt(msg.Number, 10))
}
