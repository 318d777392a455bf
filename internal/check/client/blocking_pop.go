package client

import (
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/redis"
)

// blockedPop is a blocking pop that the server has executed but will reply to later.
type blockedPop struct {
	timeout *source // server-side timer; nil if the pop has no timeout
}

// deliver queues a message from the server and, unless delivery is delayed, lets the client receive it. The reply that
// ends a blocking pop always arrives in a separate transition, so that it can be lost.
func (p *process) deliver(in Input) {
	switch {
	case in.Message.Blocked:
		p.enterBlockingPop(p.calls[len(p.calls)-1]) // a blocking pop is always the last pending call
	case in.Message.Topic == store.Wakeup:
		p.cancelTimer(p.pop.timeout)
		p.proc.Waiting = p.proc.Waiting && in.Message.TimedOut()
		p.pop = nil
		p.inbox = append(p.inbox, Input{Kind: Reply, Message: in.Message})
	default:
		if in.Kind == Notify && p.Service.Sessions {
			p.dropRepeatedNotification(in)
		}
		p.inbox = append(p.inbox, in)
		isDelayed := p.DelayedDelivery || p.hungUp || in.Arg == InFlight
		if !isDelayed && len(p.inbox) == 1 {
			p.receive()
		}
	}
}

func (p *process) enterBlockingPop(c *call) {
	p.pop = &blockedPop{}
	p.connected = true
	if limit, _ := redis.BlockTime(c.request.Command); limit > 0 {
		p.pop.timeout = p.newTimer(serverTimer, limit)
	}
	p.proc.Waiting = p.proc.CanWait()
	p.tracker.Waiting()
}

func (p *process) abortBlockingPop() {
	if p.pop != nil {
		p.cancelTimer(p.pop.timeout)
		p.pop = nil
	}
}

func (p *process) inBlockingPop() bool {
	return slices.ContainsFunc(p.calls, func(c *call) bool { return redis.IsBlockingPop(c.request.Command[0]) })
}
