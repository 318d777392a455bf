package fact

import (
	"maps"
	"slices"
	"strings"

	"lockstep/trace"
)

// statementWait finds the facts of a message about a SQL statement that waits for a lock.
func (k *keyScanner) statementWait(e *trace.Event) {
	client, _ := k.endpoints(e)
	switch m := &e.Msg; {
	case isSent(e, trace.Upkeep):
		k.add(e, CancelsStatement, client, Fact{})
	case m.Aim == trace.Defer && (e.Kind == trace.Send && !m.Again || k.single):
		k.commands = slices.DeleteFunc(k.commands, func(cmd *command) bool {
			return cmd.client == client && cmd.results[len(cmd.results)-1].replyEvent == 0
		})
		if holders := k.before(e.N).Blockers(client, m.Path); holders != nil {
			k.add(e, StatementBlocked, client, Fact{Other: holders[0].Owner, Path: m.Path})
		} else {
			k.add(e, BlockedByUnknown, client, Fact{})
		}
	case k.single:
		k.add(e, CancellationPending, client, Fact{})
	}
}

// statementKind classifies a SQL statement. It returns nil if the command is not SQL, or is better described as an
// ordinary lock operation.
func (o *outcome) statementKind() *Kind {
	cmd, res := o.cmd, o.res
	switch {
	case !o.service.Statements || res.lost:
		return nil
	case res.handleEvent >= 0 && res.replyEvent == 0:
		return CommandRuns
	case !res.received:
		return nil
	}
	o.fact.Reply = res.reply.Text
	if res.reply.Err == "error" {
		return StatementFails
	}
	sent := o.cursor.At(o.replySent())
	last := o.cause(&sent) // the event in which the server finished the statement
	res.handleEvent = last.N
	gained, released, hadWrites := o.lockChanges(last)
	is := func(verb string) bool { return cmd.Op == trace.Command(verb) }
	phase := o.phase()
	switch {
	case is("COMMIT") && res.reply.Text == "ROLLBACK":
		return CommitRollsBack
	case is("COMMIT") && hadWrites:
		return Commits
	case gained != nil && !res.failed():
		o.fact.Paths = gained
		return GetsDatabaseLock
	case is("SELECT") && strings.Contains(strings.ToUpper(cmd.Text), " FOR UPDATE") && !res.failed() && !o.anyTransaction(last.N):
		return LocksOnlyBriefly
	case released != nil && !is("UPDATE") && !is("DELETE"):
		o.fact.Paths = released
		if !o.hadLock() {
			return FreesDatabaseLock
		}
		return ReleasesDatabaseLock
	case is("COMMIT"), is("ROLLBACK") && (!hadWrites || phase == trace.Acquiring):
		return EndsTransaction
	case is("ROLLBACK") || is("BEGIN"):
	case is("SELECT") || phase == trace.Running || !strings.Contains(cmd.Text, "#"): // without an owner token, the statement's purpose is unknown
		if res.failed() {
			return StatementHasNoRows
		}
		return StatementReturns
	}
	return nil
}

// lockChanges returns the names of the database locks that the client gains and releases in e. It also reports whether
// e changes a row that had uncommitted writes.
func (o *outcome) lockChanges(e *trace.Event) (gained, released []string, hadWrites bool) {
	holds := func(key trace.Key) bool {
		return key.Kind == trace.HeldLock && slices.Contains(o.trace.Owners(key), o.cmd.client)
	}
	for c := range changesOf[*trace.KeyChange](e) {
		if holds(c.New) && !holds(c.Old) {
			gained = append(gained, c.Key.Name)
		} else if holds(c.Old) && !holds(c.New) {
			released = append(released, c.Key.Name)
		}
		hadWrites = hadWrites || c.Old.Kind == trace.OpenRow
	}
	return gained, released, hadWrites
}

// anyTransaction reports whether some client has a lock or an uncommitted row after an event.
func (o *outcome) anyTransaction(event int) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(o.after(event).State().Keys)), func(k trace.Key) bool { return k.Kind.Transient() })
}
