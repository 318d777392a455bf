package scene

import (
	"slices"
	"time"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// words returns the messages in the terms of the run's subject: a lock or an election.
func (x *runIndex) words() i18n.Messages {
	if x.trace.Election {
		return msg.For("election")
	}
	return msg.All()
}

// briefLabels holds the message keys of the labels that have a shorter form.
var briefLabels = map[status.Kind]string{
	status.Early: "client.early.short",
	status.Stale: "client.stale.short",
	status.Lost:  "client.lost.short",
}

// clientLabels returns [Client.Label] and [Client.Brief] for client n.
func (b *builder) clientLabels(n trace.Node) (label, brief string) {
	c := b.statuses[n]
	key := b.labelKey(n)
	if key == "" {
		return "", ""
	}
	label = b.words().T(key)
	brief = label
	if key, ok := briefLabels[c.Kind]; ok {
		brief = b.words().T(key)
	}
	switch mode := b.holdMode(n); {
	case c.Kind == status.Split:
		return msg.T("client.split", "server", b.trace.Name(c.OldMaster)), brief
	case c.Kind == status.Holding && len(b.trace.Permits) > 1:
		return b.describeHolds(n), brief
	case c.Kind == status.Holding && c.Blocked:
		return b.words().T("client.blocked"), brief
	case c.Kind == status.Holding && mode != "":
		return i18n.JoinClauses(brief, mode), mode
	case c.IsStale() && mode != "":
		return i18n.JoinClauses(brief, mode), brief
	case c.Kind == status.Acquiring && b.isSlowToCollectKeys(n):
		return msg.T("client.elapsed", "time", story.Duration(b.timeInPhase(n))), brief
	}
	return label, brief
}

// labelKey returns the key of the word for what client n is doing, or "" if it is doing nothing.
func (b *builder) labelKey(n trace.Node) string {
	c := b.statuses[n]
	isInactive := c.Kind == status.Idle || c.Kind == status.Done
	switch {
	case isInactive && b.hasGivenUp(n):
		return "client.gave_up"
	case c.IsGivingUp:
		return "client.giving_up"
	case c.Kind == status.Waiting && c.Requests && b.trace.Election:
		return "client.standby"
	case c.Kind == status.Waiting && b.observesGroup(n), c.Kind == status.Running && b.watchesForCreation(n):
		return "client.watching"
	}
	return appearances[c.Kind].label
}

// observesGroup reports whether client n follows a list of children without requesting a lock.
func (b *builder) observesGroup(n trace.Node) bool {
	return b.state.Procs[n].Phase == trace.Running && b.view.Wait(n).Way == view.WatchesChildren
}

// watchesForCreation reports whether client n has a watch on a znode that does not exist.
func (b *builder) watchesForCreation(n trace.Node) bool {
	for w := range b.state.Watches {
		if w.Session == b.state.Procs[n].Session && b.znode(w.Path).Mode == trace.NoZnode {
			return true
		}
	}
	return false
}

// holdMode says whether client n holds a read/write lock for reading or for writing. It returns "" if it holds no such lock.
func (b *builder) holdMode(n trace.Node) (mode string) {
	for hold := range b.state.Procs[n].Holds.All() {
		switch {
		case !b.isReadWrite(hold.Lock):
		case hold.Share == 0:
			return msg.T("client.writing")
		default:
			mode = msg.T("client.reading")
		}
	}
	return mode
}

// describeHolds names the locks that client n holds, and the one that it waits for.
func (b *builder) describeHolds(n trace.Node) string {
	p := b.state.Procs[n]
	var names []string
	for hold := range p.Holds.All() {
		if name := story.ShortName(hold.Lock); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if c := b.statuses[n]; c.Requests && c.Blocked {
		return msg.T("client.holds.waits", "locks", i18n.List(names), "lock", story.ShortName(p.LatestHold.Lock))
	}
	return msg.T("client.holds", "locks", i18n.List(names))
}

// isSlowToCollectKeys reports whether client n has keys on independent masters, and has been acquiring for long enough to use
// up a noticeable part of their validity time.
func (b *builder) isSlowToCollectKeys(n trace.Node) bool {
	claim := b.view.ClaimOf(n)
	return claim != nil && claim.Of > 1 && b.timeInPhase(n) >= time.Second
}

func (b *builder) timeInPhase(n trace.Node) time.Duration { return b.now.Sub(b.state.Procs[n].Since) }

var conditionNotes = map[status.Condition]string{
	status.Paused:       "paused",
	status.Expired:      "expired",
	status.CutOff:       "partitioned",
	status.Disconnected: "disconnected",
}

// conditionNote describes the problem between client n and the servers, or returns "". It shows when a holder notices a
// partition, because that is its only warning before its session expires.
func (b *builder) conditionNote(n trace.Node) string {
	c := b.statuses[n]
	hasNoticed := b.service.Sessions && b.state.Procs[n].ConnState == trace.Disconnected
	switch {
	case c.Condition == status.Healthy:
		return ""
	case c.Condition == status.CutOff && c.ThinksItHolds() && hasNoticed:
		return msg.T("disconnected")
	}
	return msg.T(conditionNotes[c.Condition])
}
