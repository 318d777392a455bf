package story

import (
	"slices"
	"strings"

	"lockstep/trace"
	"lockstep/trace/view"
)

// statementEvent explains the events of SQL statements that wait for locks, and reports whether e is one.
func (k *keyed) statementEvent(e *trace.Event) bool {
	switch {
	case e.Kind == trace.Work && e.Work.What == trace.Resumes:
		if k.single {
			k.add(small, "sql.resumes", "who", k.name(e.Work.About))
		}
	case !e.Kind.HasMsg() || !e.Msg.Aim.AboutWait():
		return false
	case e.Msg.Class == trace.Upkeep && e.Kind == trace.Send:
		k.add(6, "sql.cancels", "who", k.name(e.Node))
	case e.Msg.Aim == trace.Defer && (e.Kind == trace.Send && !e.Msg.Again || k.single):
		who, server := e.Node+e.Peer-sender(e), sender(e)
		k.asks = slices.DeleteFunc(k.asks, func(a *ask) bool { return a.who == who && a.at < 0 })
		k.was(server, e.Msg.Path, e.N)
		if holders := view.At(k.before).Blockers(who, e.Msg.Path); holders != nil {
			k.add(6, "sql.blocked", "who", k.name(who), "owner", k.name(holders[0].Owner), "name", e.Msg.Path)
		} else {
			k.add(6, "sql.blocked.unknown", "who", k.name(who))
		}
	case k.single:
		k.add(small, "sql.cancels.pending")
	}
	return true
}

// statementOutcome finds the sentence for a statement whose effect is on locks and transactions. The key is "" for any
// other request.
func (k *keyed) statementOutcome(a *ask, b *answer) (weight int, key string, words []string) {
	words = []string{"what", a.Text, "text", replyText(b.text)}
	switch {
	case !k.service.Statements || b.lost:
		return 0, "", nil
	case b.handled >= 0 && b.heard == 0:
		return small, "sql.running", words
	case !b.told:
		return 0, "", nil
	case b.err == "error":
		return 7, "sql.error", words
	}
	last := k.c.At(k.c.At(k.c.At(b.heard).Cause).Cause) // the statement's last step
	b.handled = last.N
	var gained, released []string
	hadWrites := false
	for _, change := range last.Changes {
		c, ok := change.(*trace.KeyChange)
		if !ok {
			continue
		}
		holds := func(key trace.Key) bool {
			return key.Kind == trace.HeldLock && slices.Contains(k.c.Trace().Owners(key), a.who)
		}
		if holds(c.New) && !holds(c.Old) {
			gained = append(gained, c.Key.Name)
		} else if holds(c.Old) && !holds(c.New) {
			released = append(released, c.Key.Name)
		}
		hadWrites = hadWrites || c.Old.Kind == trace.OpenRow
	}
	commits, rollsBack := a.Op == trace.Command("COMMIT"), a.Op == trace.Command("ROLLBACK")
	switch {
	case commits && b.text == "ROLLBACK":
		return 7, "sql.aborted", words
	case commits && hadWrites:
		return 6, "sql.commits", words
	case gained != nil && b.err == "":
		return 6, "sql.locks", append(words, "names", List(gained))
	case released != nil && a.Op != trace.Command("UPDATE") && a.Op != trace.Command("DELETE"):
		return 6, "sql.unlocks", append(words, "names", List(released))
	case commits, rollsBack && (!hadWrites || k.s.Procs[a.who].Phase == trace.Acquiring):
		return small, "sql.ends", words
	case rollsBack || a.Op == trace.Command("BEGIN"):
	case a.Op == trace.Command("SELECT") || !strings.Contains(a.Text, "#"): // without a token, its purpose is unknown
		if b.err != "" {
			return 4, "sql.unchanged", words
		}
		return 4, "sql.result", words
	}
	return 0, "", nil
}
