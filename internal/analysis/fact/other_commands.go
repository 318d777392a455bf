package fact

import (
	"slices"

	"lockstep/trace"
)

// isGeneric reports whether an answered Redis command is something other than a usual lock operation. Such a command is
// described by its reply and its effect instead of its purpose.
func (cs *commandScanner) isGeneric() bool {
	if cs.service.Statements {
		return false
	}
	unexpected := cs.res.failed() && cs.res.reply.Err != cs.cmd.Purpose.RefusalReason()
	if unexpected {
		return true
	}
	outsideLocking := cs.phase() == trace.Running
	if outsideLocking && cs.cmd.Purpose != trace.Subscribe {
		return true
	}
	switch cs.cmd.Purpose {
	case trace.NoPurpose, trace.Plain, trace.Transact:
		return true
	case trace.Take: // a write that overwrites an unexpired value is not an acquisition
		unexpired := cs.old.Kind == trace.StringKey && cs.old.Expires > cs.cursor.At(cs.res.handleEvent).At
		return !cs.res.failed() && unexpired && cs.keyAfter().Kind != trace.NoKey
	case trace.ForceDelete:
		_, isLock := cs.trace.Permits[cs.cmd.Path]
		missesOtherKey := cs.old.Kind == trace.NoKey && !isLock
		return cs.old.Owner == trace.NoNode || missesOtherKey
	case trace.Increment: // without a protected resource, the counter is not a fencing token
		return !slices.ContainsFunc(cs.trace.Nodes, func(n trace.NodeInfo) bool { return n.Role == trace.Resource })
	}
	return false
}

// mainChange returns one change that the command made to the value of a key, or nil if it made none. If several keys
// changed, it prefers the command's first key.
func (cs *commandScanner) mainChange() (main *trace.KeyChange) {
	handled := cs.cursor.At(cs.res.handleEvent)
	for c := range trace.ChangesOf[*trace.KeyChange](handled.Changes) {
		if c.New.Text == c.Old.Text {
			continue
		}
		hasFirstKey := main != nil && main.Key.Name == cs.cmd.Path
		if !hasFirstKey || c.Key.Name == cs.cmd.Path {
			main = c
		}
	}
	return main
}

// removesExpiredKey reports whether a change only removes a key that the command did not find, because it had expired.
func (cs *commandScanner) removesExpiredKey(c *trace.KeyChange) bool {
	return c.New.Kind == trace.NoKey && cs.keyBefore(cs.res.server, c.Key.Name, cs.res.handleEvent).Kind == trace.NoKey
}

// genericKind classifies a command by one key that it changed, if any.
func (cs *commandScanner) genericKind() *Kind {
	cmd := cs.cmd
	f := &cs.fact
	if cmd.Purpose == trace.Transact && cs.res.reply.Number == 0 {
		return TransactionAborted
	}
	shown := cs.mainChange()
	if shown == nil || cs.removesExpiredKey(shown) {
		return RunsCommand
	}
	f.Path = shown.Key.Name
	f.Text = shown.New.Text
	switch {
	case shown.New.Kind == trace.NoKey:
		return CommandDeletes
	case cmd.Purpose == trace.Increment:
		return CommandCounts
	}
	return CommandWrites
}
