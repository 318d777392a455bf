package zab

// An Action is the kind of an [Effect].
type Action uint8

const (
	// Send asks the host to send Effect.Msg to the server identified by Effect.To. For a Snap message, the host must
	// set Txn to its state after applying the preceding effects.
	Send Action = iota
	// Deliver asks the host to apply Entry, which is committed. Entries are delivered in increasing zxid order.
	Deliver
	// Restore asks the host to replace its state with Entry.Txn, a snapshot as of Entry.Zxid.
	Restore
	// Changed notifies the host that the peer's status has changed.
	Changed
)

// An Effect is an action that the host must perform for a peer.
type Effect struct {
	Action Action
	To     ID      // for Send
	Msg    Message // for Send
	Entry  Entry   // for Deliver and Restore
	Status Status  // for Changed
}

// Ready returns the effects produced since the previous call, in order. The host must perform all of them before it
// gives the peer another input, but may query the peer meanwhile. The slice is valid until the next call to Ready.
func (p *Peer) Ready() []Effect {
	list := p.ready
	clear(p.lastReady) // allow the transactions to be garbage collected
	p.ready, p.lastReady = p.lastReady[:0], list
	return list
}

func (p *Peer) send(to ID, m Message) {
	p.ready = append(p.ready, Effect{Action: Send, To: to, Msg: m})
}

// sendLeader sends m on the follower's connection to its leader.
func (p *Peer) sendLeader(m Message) {
	m.Conn = p.conn
	p.send(p.leader, m)
}

func (p *Peer) sendLearner(i int, m Message) {
	m.Conn = p.learners[i].conn
	p.send(p.config.Peers[i], m)
}

func (p *Peer) emitStatus() {
	p.ready = append(p.ready, Effect{Action: Changed, Status: p.Status()})
}

// deliver emits a Deliver effect for each undelivered log entry up to the given zxid, and then compacts the log.
func (p *Peer) deliver(upTo Zxid) {
	rest, _ := p.disk.Log.After(p.disk.Delivered)
	for _, e := range rest {
		if e.Zxid > upTo {
			break
		}
		p.disk.Delivered = e.Zxid
		p.ready = append(p.ready, Effect{Action: Deliver, Entry: e})
	}
	p.disk.Log.compact(p.disk.Delivered, p.config.CommitLog)
}
