package story

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/view"
	"lockstep/internal/redis"
	"lockstep/trace"
)

// This file describes Redis and SQL messages, and waits for keys, for the transcript.

// Command describes a Redis command or SQL statement, or the reply to one.
func (nr Narrator) Command(m *trace.Msg) string {
	ttl := redis.TTL(m.Number).String()
	args := []string{"text", m.Text, "key", m.Path, "master", strings.Trim(m.Text, `"`), "n", strconv.FormatInt(m.Number, 10), "lasts", ttl}
	key, action := "request.command", m.Op.String()
	if m.Class == trace.Reply || m.Class == trace.UpkeepDone {
		key = "reply.command"
	}
	if m.Purpose.AboutWait() || m.Purpose != trace.NoPurpose && (m.Op == trace.Command("EVAL") || m.Op == trace.Other) {
		action = m.Purpose.String()
	}
	candidates := []string{fmt.Sprintf("%s.%s.%d", key, action, m.Number), key + "." + action, key}
	switch m.Err {
	case "":
	case trace.Taken, trace.NotOwned, trace.TooLate:
		key += "." + m.Err
		candidates = []string{fmt.Sprintf("%s.%s.%d", key, action, m.Number), key + "." + action, key}
	default:
		candidates = []string{key + ".error"}
	}
	for _, candidate := range candidates {
		if nr.messages()[candidate] != "" {
			return nr.Say(candidate, append([]string{"text", commandText(m)}, args...)...)
		}
	}
	return m.Text
}

// demotesMaster reports whether e delivers a message that turns a master into a replica.
func demotesMaster(e *trace.Event) bool {
	return e.Kind == trace.Recv && slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		d, ok := change.(*trace.ServerRoleChange)
		return ok && d.Old.Kind == trace.Master && d.New.Kind == trace.Replica
	})
}

// isRepeat reports whether m belongs to a retry or a lease renewal that the transcript can omit. The reply to a renewal
// that came too late is not omitted.
func isRepeat(m *trace.Msg) bool { return m.Again && m.Err != trace.TooLate }

// isFailedRenewal reports whether e loses a message of a holder's renewal, or answers one with an error. That may be why the lease
// ends, so the transcript shows it. Once the holder is stale, further failures explain nothing.
func isFailedRenewal(c *trace.Cursor, e *trace.Event) bool {
	hasFailed := e.Kind == trace.Lost || e.Msg.Err != ""
	if !e.Msg.Again || !hasFailed {
		return false
	}
	client := e.Node
	if c.Trace().Nodes[client].Role != trace.Process {
		client = e.Peer
	}
	p := c.State().Procs[client]
	return p.Phase == trace.Holding && p.IsHolder() && !view.At(c).Stale(client)
}

// describeKeyWait describes what process n waits for: a notification that the lock is available, a blocked command, or
// its next retry.
func (nr Narrator) describeKeyWait(c *trace.Cursor, n trace.Node, v *view.View, target string) string {
	s, owner := c.State(), v.Owner()
	if blockers := v.Blockers(n, target); blockers != nil {
		return nr.Say("wait.statement", "owner", c.Trace().Name(blockers[0].Owner), "name", target)
	}
	args := []string{"channel", target, "owner", c.Trace().Name(owner)}
	masters := view.Masters(s)
	unreachable := len(masters) == 1 && (s.Procs[masters[0]].Health != trace.Alive || s.Links[trace.NewLinkKey(n, masters[0])].Partitioned)
	isOwn := func(claim view.Claim) bool { return claim.Owner == n }
	key := "wait.key"
	switch list, blocked := s.Procs[n].BlockedOn(); {
	case blocked:
		key, args = "wait.pop", append(args, "list", list)
	case target != "" && owner == trace.NoNode:
		key = "wait.news.nobody"
	case target != "":
		key = "wait.news"
	case unreachable:
		key, args = "wait.silent", append(args, "server", c.Trace().Name(masters[0]))
	case owner == n && slices.ContainsFunc(v.BlockingClaims(n), isOwn):
		key = "wait.own"
	case owner == n: // its attempt has succeeded, so it need not retry
		key = "wait"
	case owner == trace.NoNode:
		key = "wait.again"
	case v.ClaimOf(owner) != nil && v.ClaimOf(owner).Open: // the claim may be an advisory or table lock rather than a row
		key = "wait.locked"
	}
	return nr.Say(key, args...)
}
