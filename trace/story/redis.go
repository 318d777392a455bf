package story

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/redis"
	"lockstep/trace"
	"lockstep/trace/view"
)

// What Redis's messages say, and who has a lock there.

// Command says a message of Redis's.
func (t Teller) Command(m *trace.Msg) string {
	lasts := redis.TTL(m.Number).String()
	words := []string{"text", m.Text, "key", m.Path, "master", strings.Trim(m.Text, `"`), "n", strconv.FormatInt(m.Number, 10), "lasts", lasts}
	key, what := "request.command", m.Op.String()
	if m.Class == trace.Reply || m.Class == trace.UpkeepDone {
		key = "reply.command"
	}
	if m.Aim.AboutWait() || m.Aim != trace.NoAim && (m.Op == trace.Command("EVAL") || m.Op == trace.Other) {
		what = m.Aim.String()
	}
	forms := []string{fmt.Sprintf("%s.%s.%d", key, what, m.Number), key + "." + what, key}
	switch m.Err {
	case "":
	case trace.Taken, trace.NotOwned, trace.TooLate:
		key += "." + m.Err
		forms = []string{fmt.Sprintf("%s.%s.%d", key, what, m.Number), key + "." + what, key}
	default:
		forms = []string{key + ".error"}
	}
	for _, form := range forms {
		if t.Catalogue[form] != "" {
			return t.Catalogue.Say(form, append([]string{"text", commandText(m)}, words...)...)
		}
	}
	return m.Text
}

// corrects reports whether a server learns from a message that it is no master any more.
func corrects(e *trace.Event) bool {
	return e.Kind == trace.Recv && slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		d, ok := change.(*trace.DutyChange)
		return ok && d.Old.Kind == trace.Master && d.New.Kind == trace.Replica
	})
}

// repeats reports whether a message need not be told because it only repeats another. That a lease cannot be
// renewed is news.
func repeats(m *trace.Msg) bool { return m.Again && m.Err != trace.TooLate }

// waitForKey says what a process waits for: the news that a lock is free, or only the next try.
func (t Teller) waitForKey(c *trace.Cursor, n trace.Node, v *view.View, on string) string {
	s, owner := c.State(), v.Owner()
	if blockers := v.Blockers(n, on); blockers != nil {
		return t.Catalogue.Say("wait.statement", "owner", c.Trace().Name(blockers[0].Owner), "name", on)
	}
	words := []string{"channel", on, "owner", c.Trace().Name(owner)}
	masters := view.Masters(s)
	silent := len(masters) == 1 && (s.Procs[masters[0]].Life != trace.Alive || s.Links[trace.NewLinkKey(n, masters[0])].Cut)
	key := "wait.key"
	switch list, blocked := s.Procs[n].BlockedOn(); {
	case blocked:
		key, words = "wait.pop", append(words, "list", list)
	case on != "" && owner == trace.NoNode:
		key = "wait.news.nobody"
	case on != "":
		key = "wait.news"
	case silent:
		key, words = "wait.silent", append(words, "server", c.Trace().Name(masters[0]))
	case owner == n:
		key = "wait.own"
	case owner == trace.NoNode:
		key = "wait.again"
	case v.Of(owner) != nil && v.Of(owner).Open: // it may be an advisory or table lock
		key = "wait.locked"
	}
	return t.Catalogue.Say(key, words...)
}
