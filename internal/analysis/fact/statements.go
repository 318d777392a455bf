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
	isNews := isFirstNotice || k.single
	switch {
	case isSent(e, trace.Upkeep):
		k.add(e, CancelsStatement, client, Fact{})
	case m.Purpose == trace.Defer && isNews:
		// The wait takes the place of the unanswered statement.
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

// statementKind returns the kind of a SQL statement's outcome, and records what the reply adds to it. It returns nil if the command is
// not SQL, or is better described as an ordinary lock operation.
func (cs *commandScanner) statementKind() *Kind {
	res := cs.res
	switch {
	case !cs.service.Statements || res.lost:
		return nil
	case res.handleEvent >= 0 && res.replyEvent == 0:
		return CommandRuns
	case !res.received:
		return nil
	}
	cs.fact.Reply = res.reply.Text
	if res.reply.Err == "error" {
		return StatementFails
	}
	s := cs.readStatement()
	res.handleEvent = s.finished // a statement that waited has taken effect only then
	kind, locks := s.classify()
	cs.fact.Paths = locks
	return kind
}

// A statement holds what the trace shows of a SQL statement that has been answered without an error.
type statement struct {
	*command
	reply    trace.Msg
	finished int             // the event in which the server finished it
	phase    trace.ProcPhase // of its client

	gained, released []string // the database locks that its client gains and releases
	hadWrites        bool     // it changes a row that had uncommitted writes
	hadLock          bool     // its client held the recipe's lock
	hasOwnerToken    bool
	keepsNoLock      bool // it locks rows, but outside a transaction
}

func (cs *commandScanner) readStatement() statement {
	sent := cs.cursor.At(cs.replySent())
	last := cs.cause(&sent)
	s := statement{command: cs.cmd, reply: cs.res.reply, finished: last.N, phase: cs.phase()}
	s.gained, s.released, s.hadWrites = cs.lockChanges(last)
	s.hadLock = s.released != nil && cs.hadLock()
	s.hasOwnerToken = hasOwnerToken(cs.cursor.Trace(), cs.cmd.Text)
	s.keepsNoLock = cs.cmd.locksRows() && !cs.anyTransaction(last.N)
	return s
}

// classify returns the statement's kind, and the database locks that the kind is about. The kind is nil for an ordinary lock
// operation.
func (s statement) classify() (kind *Kind, locks []string) {
	succeeded := s.reply.Err == ""
	isWrite := s.is("UPDATE") || s.is("DELETE") // the row matters more than its lock
	switch {
	case s.is("COMMIT") && s.reply.Text == "ROLLBACK":
		return CommitRollsBack, nil
	case s.is("COMMIT") && s.hadWrites:
		return Commits, nil
	case s.gained != nil && succeeded:
		return GetsDatabaseLock, s.gained
	case s.keepsNoLock && succeeded:
		return LocksOnlyBriefly, nil
	case s.released != nil && !isWrite && s.hadLock:
		return ReleasesDatabaseLock, s.released
	case s.released != nil && !isWrite:
		return FreesDatabaseLock, s.released
	case s.is("COMMIT"), s.is("ROLLBACK") && !s.undoesHold():
		return EndsTransaction, nil
	case s.is("ROLLBACK"), s.is("BEGIN"), s.isLockOperation():
		return nil, nil
	case !succeeded:
		return StatementHasNoRows, nil
	}
	return StatementReturns, nil
}

func (s statement) is(verb string) bool { return s.Op == trace.Command(verb) }

// undoesHold reports whether a rollback would release the recipe's lock, by undoing the write that took it.
func (s statement) undoesHold() bool { return s.hadWrites && s.phase != trace.Acquiring }

// isLockOperation reports whether the statement takes, renews or releases the recipe's lock. Without an owner token, its purpose is
// unknown.
func (s statement) isLockOperation() bool {
	return !s.is("SELECT") && s.phase != trace.Running && s.hasOwnerToken
}

// locksRows reports whether the command is a SELECT that locks the rows that it returns.
func (cmd *command) locksRows() bool {
	return cmd.Op == trace.Command("SELECT") && strings.Contains(strings.ToUpper(cmd.Text), " FOR UPDATE")
}

// lockChanges returns the names of the database locks that the client gains and releases in e. It also reports whether
// e changes a row that had uncommitted writes.
func (cs *commandScanner) lockChanges(e *trace.Event) (gained, released []string, hadWrites bool) {
	holds := func(key trace.Key) bool {
		return key.Kind == trace.HeldLock && slices.Contains(cs.trace.Owners(key), cs.cmd.client)
	}
	for c := range trace.ChangesOf[*trace.KeyChange](e.Changes) {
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
func (cs *commandScanner) anyTransaction(event int) bool {
	for _, key := range cs.after(event).State().Keys {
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
