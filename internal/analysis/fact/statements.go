package fact

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// statementWait finds the facts of a message about a SQL statement that waits for a lock.
func (k *keyScanner) statementWait(e *trace.Event) {
	client, _ := k.endpoints(e)
	m := &e.Msg
	isFirstNotice := e.Kind == trace.Send && !m.Again
	worthTelling := isFirstNotice || k.single
	switch {
	case isSent(e, trace.Upkeep):
		k.add(e, CancelsStatement, client, Fact{})
	case m.Aim == trace.Defer && worthTelling:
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
	cmd := o.cmd
	res := o.res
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
	undoesHold := hadWrites && phase != trace.Acquiring // a rollback then releases the lock
	// Without an owner token, the statement's purpose is unknown.
	isLockOperation := !is("SELECT") && phase != trace.Running && hasOwnerToken(o.cursor.Trace(), cmd.Text)
	switch {
	case is("COMMIT") && res.reply.Text == "ROLLBACK":
		return CommitRollsBack
	case is("COMMIT") && hadWrites:
		return Commits
	case gained != nil && !res.failed():
		o.fact.Paths = gained
		return GetsDatabaseLock
	case cmd.locksRows() && !res.failed() && !o.anyTransaction(last.N):
		return LocksOnlyBriefly
	case released != nil && !is("UPDATE") && !is("DELETE"):
		o.fact.Paths = released
		if !o.hadLock() {
			return FreesDatabaseLock
		}
		return ReleasesDatabaseLock
	case is("COMMIT"), is("ROLLBACK") && !undoesHold:
		return EndsTransaction
	case is("ROLLBACK") || is("BEGIN"):
	case !isLockOperation:
		if res.failed() {
			return StatementHasNoRows
		}
		return StatementReturns
	}
	return nil
}

// locksRows reports whether the command is a SELECT that locks the rows that it returns.
func (cmd *command) locksRows() bool {
	return cmd.Op == trace.Command("SELECT") && strings.Contains(strings.ToUpper(cmd.Text), " FOR UPDATE")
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
	for _, key := range o.after(event).State().Keys {
		if key.Kind.Transient() {
			return true
		}
	}
	return false
}

// hasOwnerToken reports whether a statement contains a token of the form that [trace.Trace.TokenOwner] reads.
func hasOwnerToken(t *trace.Trace, statement string) bool {
	return slices.ContainsFunc(t.Nodes, func(n trace.NodeInfo) bool {
		return n.Role == trace.Process && strings.Contains(statement, n.Name+"#")
	})
}
