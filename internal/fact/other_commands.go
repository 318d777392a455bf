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
	unexpected := o.res.failed() && o.res.reply.Err != o.cmd.Aim.RefusalReason()
	if unexpected || o.phase() == trace.Running && o.cmd.Aim != trace.Subscribe {
		return true
	}
	switch o.cmd.Aim {
	case trace.NoAim, trace.Plain, trace.Transact:
		return true
	case trace.Take: // a write that overwrites an unexpired value is not an acquisition
		unexpired := o.old.Kind == trace.StringKey && o.old.Expires > o.cursor.At(o.res.handleEvent).At
		return !o.res.failed() && unexpired && o.keyAfter().Kind != trace.NoKey
	case trace.ForceDelete:
		_, isLock := o.trace.Places[o.cmd.Path]
		return o.old.Owner == trace.NoNode || o.old.Kind == trace.NoKey && !isLock
	case trace.Increment: // without a protected resource, the counter is not a fencing token
		return !slices.ContainsFunc(o.trace.Nodes, func(n trace.NodeInfo) bool { return n.Role == trace.Resource })
	}
	return false
}

// genericKind classifies a command by one key that it changed, if any. If several changed, it prefers the command's
// first key.
func (o *outcome) genericKind() *Kind {
	cmd, f := o.cmd, &o.fact
	if cmd.Aim == trace.Transact && o.res.reply.Number == 0 {
		return TransactionAborted
	}
	var shown *trace.KeyChange
	handled := o.cursor.At(o.res.handleEvent)
	for c := range changesOf[*trace.KeyChange](&handled) {
		if c.New.Text != c.Old.Text && (shown == nil || shown.Key.Name != cmd.Path || c.Key.Name == cmd.Path) {
			shown = c
		}
	}
	if shown == nil || shown.New.Kind == trace.NoKey && o.keyBefore(o.res.server, shown.Key.Name, handled.N).Kind == trace.NoKey {
		return RunsCommand
	}
	f.Path, f.Text = shown.Key.Name, shown.New.Text
	switch {
	case shown.New.Kind == trace.NoKey:
		return CommandDeletes
	case cmd.Aim == trace.Increment:
		return CommandCounts
	}
	return CommandWrites
}
