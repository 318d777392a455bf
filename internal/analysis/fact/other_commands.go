package fact

import (
	"slices"

	"lockstep/trace"
)

// isGeneric reports whether an answered Redis command is something other than a usual lock operation. Such a command is
// described by its reply and its effect instead of its purpose.
func (o *outcome) isGeneric() bool {
	if o.service.Statements {
		return false
	}
	unexpected := o.res.failed() && o.res.reply.Err != o.cmd.Purpose.RefusalReason()
	if unexpected {
		return true
	}
	outsideLocking := o.phase() == trace.Running
	if outsideLocking && o.cmd.Purpose != trace.Subscribe {
		return true
	}
	switch o.cmd.Purpose {
	case trace.NoPurpose, trace.Plain, trace.Transact:
		return true
	case trace.Take: // a write that overwrites an unexpired value is not an acquisition
		unexpired := o.old.Kind == trace.StringKey && o.old.Expires > o.cursor.At(o.res.handleEvent).At
		return !o.res.failed() && unexpired && o.keyAfter().Kind != trace.NoKey
	case trace.ForceDelete:
		_, isLock := o.trace.Permits[o.cmd.Path]
		missesOtherKey := o.old.Kind == trace.NoKey && !isLock
		return o.old.Owner == trace.NoNode || missesOtherKey
	case trace.Increment: // without a protected resource, the counter is not a fencing token
		return !slices.ContainsFunc(o.trace.Nodes, func(n trace.NodeInfo) bool { return n.Role == trace.Resource })
	}
	return false
}

// mainChange returns one change that the command made to the value of a key, or nil if it made none. If several keys
// changed, it prefers the command's first key.
func (o *outcome) mainChange() (main *trace.KeyChange) {
	handled := o.cursor.At(o.res.handleEvent)
	for c := range trace.ChangesOf[*trace.KeyChange](handled.Changes) {
		if c.New.Text == c.Old.Text {
			continue
		}
		hasFirstKey := main != nil && main.Key.Name == o.cmd.Path
		if !hasFirstKey || c.Key.Name == o.cmd.Path {
			main = c
		}
	}
	return main
}

// removesExpiredKey reports whether a change only removes a key that the command did not find, because it had expired.
func (o *outcome) removesExpiredKey(c *trace.KeyChange) bool {
	return c.New.Kind == trace.NoKey && o.keyBefore(o.res.server, c.Key.Name, o.res.handleEvent).Kind == trace.NoKey
}

// genericKind classifies a command by one key that it changed, if any.
func (o *outcome) genericKind() *Kind {
	cmd := o.cmd
	f := &o.fact
	if cmd.Purpose == trace.Transact && o.res.reply.Number == 0 {
		return TransactionAborted
	}
	shown := o.mainChange()
	if shown == nil || o.removesExpiredKey(shown) {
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
