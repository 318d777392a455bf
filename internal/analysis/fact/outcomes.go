package fact

import (
	"slices"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/internal/database/sqlclient"
	"lockstep/trace"
)

// An outcome is a command whose fact is being determined.
type outcome struct {
	*keyScanner
	cmd  *command
	res  *result   // on the last server
	old  trace.Key // the key just before the server handled the command
	fact Fact
}

// outcome reports what became of a command.
func (k *keyScanner) outcome(cmd *command) {
	res := cmd.results[len(cmd.results)-1]
	if k.state.Procs[cmd.client].Health == trace.Crashed && !res.received {
		return // the outcome no longer affects the client
	}
	ttl := time.Duration(cmd.Number) * time.Millisecond
	o := &outcome{keyScanner: k, cmd: cmd, res: res, fact: Fact{Path: cmd.Path, Peer: res.server, Timeout: ttl}}
	var kind *Kind
	if len(k.masters) > 1 {
		kind = o.quorumKind()
	} else {
		kind = o.statementKind()
	}
	if kind == nil {
		kind = o.commandKind()
	}
	if kind == CommandRuns && k.isSuperseded(cmd) {
		return
	}
	if !kind.Shared { // the commands of different clients differ in their tokens
		o.fact.Cause = max(cmd.request, res.sendEvent)
		o.fact.Msg = cmd.Msg
	}
	if kind.General() != Released && len(k.masters) == 1 && o.endsHold() {
		k.add(cmd.decisive, Released, cmd.client, Fact{})
	}
	k.add(cmd.decisive, kind, cmd.client, o.fact)
	if len(k.masters) == 1 && isAcquire(cmd.Purpose) && res.received && !res.failed() {
		k.durability(cmd.decisive, cmd.client, res.server, cmd.Path)
	}
}

// isSuperseded reports whether the client of a command has gone on to another one.
func (k *keyScanner) isSuperseded(cmd *command) bool {
	r := k.retries[cmd.client]
	hasRetried := r != nil && r.last.N > cmd.decisive.N
	isLater := func(c *command) bool { return c.client == cmd.client && c.request > cmd.request }
	return hasRetried || slices.ContainsFunc(k.commands, isLater)
}

// commandKind classifies a command to one server.
func (o *outcome) commandKind() *Kind {
	cmd := o.cmd
	res := o.res
	o.old = o.keyBefore(res.server, cmd.Path, res.handleEvent)
	o.fact.Other = ownerOf(o.old)
	if !isAcquire(cmd.Purpose) || res.reply.Err != trace.Taken {
		o.fact.Reply = res.reply.Text
		o.fact.Number = res.reply.Number
	}
	abandoned := !res.received && res.sendEvent > 0 && o.hungUpAfter(cmd.client, res.server, res.sendEvent)
	unanswered := res.lost || abandoned
	switch {
	case unanswered && cmd.Purpose == trace.Renew:
		return RenewalUnanswered
	case res.lost && res.handleEvent >= 0:
		return ReplyLost
	case unanswered:
		return CommandUnanswered
	case res.handleEvent < 0:
		return CommandSent
	case res.failed() && cmd.Purpose.RefusalReason() == "":
		return CommandRejected
	case !res.received:
		return o.pendingKind()
	}
	reply := o.cursor.At(res.replyEvent)
	// The step in which the server sent its reply has told the effect.
	told := reply.Cause < o.first
	late := told && o.isLate(&reply)
	onlyConfirms := told && !o.single
	switch {
	case late && res.reply.Text != "" && o.isGeneric():
		return CommandResultLate
	case late:
		return CommandReplyLate
	case onlyConfirms && o.deletesOthersKey():
		return CommandAnswered
	case onlyConfirms && isRelease(cmd.Purpose) && !res.failed() && o.hadLock():
		return ReleaseConfirmed
	case o.isGeneric():
		return o.genericKind()
	}
	return o.purposeKind()
}

// endsHold reports whether the command, in this step, removes the last of the client's entries while it is releasing.
func (o *outcome) endsHold() bool {
	handled := o.res.handleEvent
	client := o.cmd.client
	hasEntry := func(v *view.View) bool { // on this server, which may be a replaced master
		return slices.ContainsFunc(ownedKeys(v.State(), o.res.server), func(name string) bool {
			return slices.Contains(o.trace.Owners(v.State().Keys[trace.KeyID{Server: o.res.server, Name: name}]), client)
		})
	}
	return handled >= o.first && o.phase() == trace.Releasing && hasEntry(o.before(handled)) && !hasEntry(o.after(handled))
}

// deletesOthersKey reports whether the command deletes a key of another client.
func (o *outcome) deletesOthersKey() bool {
	releases := isRelease(o.cmd.Purpose) && !o.res.failed()
	deletes := o.cmd.Purpose == trace.ForceDelete || releases
	return deletes && ownerOf(o.old) != trace.NoNode && !slices.Contains(o.trace.Owners(o.old), o.cmd.client)
}

// foreignDeletionKind tells the cleanup after a crash from a deletion that takes the lock from a running client.
func (o *outcome) foreignDeletionKind() *Kind {
	if o.ownerHadCrashed() {
		return DeletesCrashedKey
	}
	return DeletesOthersKey
}

// ownerHadCrashed reports whether the command found the key of a crashed client.
func (o *outcome) ownerHadCrashed() bool {
	owner := ownerOf(o.old)
	return owner != trace.NoNode && o.before(o.res.handleEvent).State().Procs[owner].Health == trace.Crashed
}

// phase returns the client's phase when it sent the command.
func (o *outcome) phase() trace.ProcPhase {
	return o.before(o.cmd.request).State().Procs[o.cmd.client].Phase
}

// hadLock reports whether the client's latest attempt before the command acquired the lock. If not, a command that
// deletes the client's key cleans up that attempt and is not a release.
func (o *outcome) hadLock() bool {
	if phase := o.phase(); phase == trace.Releasing || phase == trace.Acquiring || phase == trace.Running {
		return phase == trace.Releasing
	}
	for n := o.cmd.request; n >= max(0, o.cmd.request-maxScanned); n-- {
		e := o.cursor.At(n)
		if p, ok := LastProcChange(&e); ok && p.Node == o.cmd.client && p.Old.Phase == trace.Acquiring {
			return p.Acquires()
		}
	}
	return true
}

// keyAfter returns the command's key just after the server handled it.
func (o *outcome) keyAfter() trace.Key {
	return o.after(max(o.res.handleEvent, o.replySent())).State().Keys[trace.KeyID{Server: o.res.server, Name: o.cmd.Path}]
}

// replySent returns the event in which the server sent its reply, or 0 if it has not.
func (o *outcome) replySent() int {
	if o.res.received {
		return o.cursor.At(o.res.replyEvent).Cause
	}
	return o.res.replyEvent
}

// ifGone chooses a kind by whether the command found its key missing, or its row without an owner.
func (o *outcome) ifGone(gone, otherwise *Kind) *Kind {
	isVacantRow := o.old.Kind == trace.Row && o.old.Owner == trace.NoNode
	if o.old.Kind == trace.NoKey || isVacantRow {
		return gone
	}
	return otherwise
}

// purposeKind classifies an answered command by its purpose.
func (o *outcome) purposeKind() *Kind {
	switch aim := o.cmd.Purpose; {
	case isAcquire(aim) && o.res.failed():
		return o.refusalKind()
	case isAcquire(aim):
		return o.grantKind()
	case o.deletesOthersKey():
		return o.foreignDeletionKind()
	case isRelease(aim) && !o.hadLock() && o.res.failed():
		return NothingToWithdraw
	case isRelease(aim) && !o.hadLock():
		return WithdrawsAttempt
	case isRelease(aim):
		return o.releaseKind()
	case aim == trace.SetTTL:
		return SetsTTL
	case aim == trace.Renew && o.res.failed() && ownerOf(o.old) == o.cmd.client:
		return RefusedByOwnKey
	case aim == trace.Renew && o.res.failed():
		return o.ifGone(RenewalFindsNoKey, RenewalFindsOther)
	case aim == trace.Renew:
		return Renews
	case aim == trace.ForceDelete && !o.hadLock():
		return o.genericKind()
	case aim == trace.ForceDelete:
		return o.ifGone(ReleaseFindsNoKey, ReleasesUnchecked)
	case aim == trace.Increment:
		return DrawsToken
	case aim == trace.WaitForReplicas && o.res.reply.Number == 0:
		return NoReplicaConfirms
	case aim == trace.WaitForReplicas:
		o.fact.Count = int(o.res.reply.Number)
		return ReplicasConfirm
	case aim == trace.Subscribe:
		return SubscribesToChannel
	case o.cmd.Op == trace.Command("BEGIN"):
		return Begins
	}
	return CommandAnswered
}

// releaseKind classifies an answered command that releases the lock.
func (o *outcome) releaseKind() *Kind {
	remaining := o.trace.Owners(o.keyAfter())
	switch {
	case o.res.failed():
		return o.ifGone(ReleaseFindsNoKey, ReleaseFindsOther)
	case o.old.Kind == trace.OpenRow:
		return ReleasesByRollback
	case slices.Contains(remaining, o.cmd.client):
		return DecrementsHoldCount
	case len(remaining) > 0:
		return ReleasesShare
	case o.notifiesSubscribers():
		return ReleasesAndNotifies
	case o.cmd.Purpose != trace.FreeAndPublish:
		return ReleasesKey
	}
	return ReleasesAndPublishes
}

// notifiesSubscribers reports whether the command published a message to any client, and records these in the fact.
func (o *outcome) notifiesSubscribers() bool {
	handled := o.res.handleEvent
	for n := handled + 1; n < min(o.cursor.N(), handled+maxLookback); n++ {
		if e := o.cursor.At(n); isSent(&e, trace.Notice) && e.Cause == handled {
			o.fact.Nodes = append(o.fact.Nodes, e.Peer)
		} else if e.Kind != trace.Send && e.Kind != trace.Expired {
			break
		}
	}
	return len(o.fact.Nodes) > 0
}

// pendingKind classifies a command that the server has executed, but whose reply the client has not received.
func (o *outcome) pendingKind() *Kind {
	cmd := o.cmd
	current := o.keyAfter()
	deletes := isRelease(cmd.Purpose) || cmd.Purpose == trace.ForceDelete
	releases := deletes && o.hadLock()
	switch {
	case o.res.failed(): // refused, so the command did not cause the key's state
	case o.deletesOthersKey():
		return o.foreignDeletionKind()
	case releases && current.Kind == trace.NoKey && ownerOf(o.old) == cmd.client:
		if o.notifiesSubscribers() {
			return ReleasesAndNotifies
		}
		return ReleasesUnconfirmed
	case !isAcquire(cmd.Purpose) || ownerOf(current) != cmd.client:
	case current.Expires == trace.Forever:
		return SetsBareUnconfirmed
	default:
		return SetsKeyUnconfirmed
	}
	if o.res.replyEvent == 0 {
		return CommandRuns
	}
	return CommandProcessed
}

// grantKind classifies a command that acquires the key.
func (o *outcome) grantKind() *Kind {
	switch cmd := o.cmd; {
	case cmd.Op == trace.Other && !cmd.Again: // for SETNX, the stored value may contain the expiry time
		return SetsKeyWithoutTTL
	case cmd.Again:
		return SetsKeyOnRetry
	case o.keyAfter().Kind == trace.OpenRow:
		return WritesOpenRow
	case o.old.Kind == trace.Row:
		return ClaimsRow
	case o.old.Kind == trace.HashKey && o.old.Owner != cmd.client:
		return JoinsReaders
	case o.old.Kind != trace.NoKey && cmd.Purpose != trace.TakeReentrant:
		return o.genericKind()
	case cmd.Number <= 0:
		return SetsKeyWithoutTTL
	case cmd.Purpose == trace.TakeReentrant:
		return o.ifGone(CreatesHoldCount, IncrementsHoldCount)
	}
	return SetsKey
}

// refusalKind classifies a refused attempt to acquire the key by the key's owner.
func (o *outcome) refusalKind() *Kind {
	client := o.cmd.client
	owner := ownerOf(o.old)
	ownerCrashed := o.ownerHadCrashed()
	switch {
	case owner == client:
		return RefusedByOwnKey
	case ownerCrashed && o.old.Expires == trace.Forever:
		return RefusedForever
	case ownerCrashed:
		return RefusedByCrashed
	case o.service.Channels && o.next(client, o.res.replyEvent) == Waits:
		return RefusedAndWaits
	case DeclinesToWait(&o.res.reply):
		return WouldBlock
	}
	return Refused
}

// DeclinesToWait reports whether a database has refused a statement only because it would have had to wait for a lock.
func DeclinesToWait(reply *trace.Msg) bool {
	return reply.Err == trace.Taken && reply.Text == sqlclient.BusyText
}

// quorumKind classifies a command that is sent to several masters.
func (o *outcome) quorumKind() *Kind {
	cmd := o.cmd
	f := &o.fact
	p := o.state.Procs[o.cmd.client]
	inCall := p.Phase == trace.Acquiring || p.Phase == trace.Releasing
	pending := inCall && !o.res.received && !o.isSuperseded(cmd) && !o.isRefusedConnection()
	answered := 0
	for _, res := range cmd.results {
		if res.received {
			answered++
		}
		if res.received && !res.failed() {
			f.Count++
		}
	}
	f.Total = len(o.masters)
	f.Span = cmd.end.Sub(cmd.start)
	switch {
	case isRelease(cmd.Purpose):
		return o.quorumReleaseKind(pending, answered)
	case isAcquire(cmd.Purpose):
		return o.quorumAcquireKind(pending)
	}
	return CommandAnswered
}

// quorumReleaseKind classifies a release on several masters, given how many have answered and whether the client still
// awaits a reply. The fact counts those that have deleted its key.
func (o *outcome) quorumReleaseKind(pending bool, answered int) *Kind {
	isExhausted := o.res.lost && len(o.cmd.results) >= o.fact.Total // no reply will come, and no master is left to ask
	switch {
	case !o.hadLock():
		return UndoesAttempt
	case pending && !isExhausted:
		return CommandSent
	case answered == 0:
		return ReleaseUnanswered
	case o.fact.Count == 0:
		return ReleaseFindsNoKeys
	}
	return ReleasesOnMasters
}

// mastersAsked returns the number of masters to which the client has sent the command in this attempt. One whose reply it has
// stopped waiting for may have no result.
func (o *outcome) mastersAsked() int {
	asked := map[trace.Node]bool{}
	last := o.cmd.decisive.N
	for n := last; n >= max(0, last-maxLookback); n-- {
		e := o.cursor.At(n)
		if !isSent(&e, trace.Request) || e.Node != o.cmd.client {
			continue
		}
		if e.Msg.Text != o.cmd.Text || asked[e.Peer] {
			break
		}
		asked[e.Peer] = true
	}
	return len(asked)
}

// quorumAcquireKind classifies an attempt on several masters, given whether the client still awaits a reply. The fact
// counts those that have set its key.
func (o *outcome) quorumAcquireKind(pending bool) *Kind {
	f := &o.fact
	f.Then = o.failures(pending)
	phase := o.state.Procs[o.cmd.client].Phase
	unused := phase == trace.Acquiring || phase == trace.Failed
	switch {
	case f.Count == 0:
		f.Count = max(len(o.cmd.results), o.mastersAsked())
		return NoMasterGrants
	case pending:
		return AwaitsMasters
	case f.Count < Quorum(f.Total):
		return TooFewGrant
	case unused && o.res.received && f.Span >= f.Timeout: // the duration is known only after the last reply
		return MajorityTooSlow
	case unused:
		return MajorityUnused
	case o.remainingKeys() < Quorum(f.Total):
		return GrantsAreOutdated
	}
	return AsksMasters
}

// isRefusedConnection reports whether the last master has closed the connection instead of replying, and the client has gone on to wait.
func (o *outcome) isRefusedConnection() bool {
	lost := o.cmd.decisive.N
	return o.res.lost && o.hungUpAfter(o.res.server, o.cmd.client, lost) && o.lastWait[o.cmd.client] > lost
}

// remainingKeys returns the number of masters that still have the client's key when the last reply to its command arrives.
func (o *outcome) remainingKeys() (n int) {
	then := o.after(max(o.res.replyEvent, o.cmd.decisive.N)).State()
	for _, master := range o.masters {
		key := then.Keys[trace.KeyID{Server: master, Name: o.cmd.Path}]
		mayBeOwn := key.Owner == trace.NoNode || slices.Contains(o.trace.Owners(key), o.cmd.client)
		if key.Kind != trace.NoKey && mayBeOwn {
			n++
		}
	}
	return n
}

// failures describes the masters that refused the command, and then those that have not replied.
func (o *outcome) failures(pending bool) (facts []Fact) {
	unanswered := Fact{Kind: MastersSilent}
	if pending {
		unanswered.Kind = MastersYetToReply
	}
	for _, res := range o.cmd.results {
		if !res.received {
			unanswered.Nodes = append(unanswered.Nodes, res.server)
		}
		if !res.received || !res.failed() {
			continue
		}
		old := o.keyBefore(res.server, o.cmd.Path, res.handleEvent)
		f := Fact{Kind: MastersHaveOther, Other: ownerOf(old)}
		if old.Kind == trace.NoKey {
			continue
		}
		if f.Other == o.cmd.client {
			f.Kind = MastersHaveOwn
		}
		i := slices.IndexFunc(facts, func(other Fact) bool { return other.Kind == f.Kind && other.Other == f.Other })
		if i < 0 {
			i = len(facts)
			facts = append(facts, f)
		}
		facts[i].Nodes = append(facts[i].Nodes, res.server)
		facts[i].Count++
	}
	if unanswered.Nodes != nil {
		facts = append(facts, unanswered)
	}
	return facts
}

// durability reports that a key which the server has just set for a client in e is not safe from a failover.
func (k *keyScanner) durability(e *trace.Event, client, server trace.Node, name string) {
	if masters := view.Masters(k.after(e.N).State()); !slices.Contains(masters, server) {
		k.add(e, UsesOldMaster, client, Fact{Peer: server, Other: masters[0]})
		return
	}
	for _, n := range k.serversWithRole(trace.Replica) {
		if valueOn(k.state, n, name) != valueOn(k.state, server, name) {
			k.add(e, ReplicaLags, n, Fact{Other: server})
		}
	}
}
