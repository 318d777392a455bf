package zab

import "fmt"

// An ID identifies a server. It corresponds to ZooKeeper's myid.
type ID int

// A Kind is the type of a [Message].
type Kind uint8

const (
	Notification Kind = iota // an election vote, or a report of the current leader
	FollowerInfo             // a follower connects and reports its acceptedEpoch
	LeaderInfo               // the leader proposes a new epoch
	AckEpoch                 // a follower accepts the epoch and reports its history
	Diff                     // the follower must keep its whole log; missing proposals follow
	Trunc                    // the follower must discard its log after Zxid; missing proposals follow
	Snap                     // the follower must replace its log with a snapshot; missing proposals follow
	NewLeader                // end of the history, which the follower must acknowledge
	UpToDate                 // the leader is established, so the follower may serve clients
	Proposal                 // a transaction that the follower must log
	Ack                      // acknowledges a proposal, or NewLeader if the zxid's counter is 0
	Commit                   // the transaction and all earlier ones may be delivered
	Ping                     // heartbeat, in either direction
	Close                    // the sender has closed the connection
	numKinds
)

var kindNames = [numKinds]string{"vote", "followerInfo", "leaderInfo", "ackEpoch", "diff", "trunc", "snap",
	"newLeader", "upToDate", "proposal", "ack", "commit", "ping", "close"}

func (k Kind) String() string {
	if k >= numKinds {
		return fmt.Sprintf("message kind %d", uint8(k))
	}
	return kindNames[k]
}

// A Message is sent from one server to another.
type Message struct {
	Kind Kind

	// Role, Leader and Round are set in a Notification: the sender's role, its candidate and its election round.
	Role   Role
	Leader ID
	Round  int64

	// Epoch depends on the kind of message. It is the candidate's current epoch in Notification, the sender's accepted
	// epoch in FollowerInfo, and the new epoch in LeaderInfo. In AckEpoch, it is the sender's current epoch, or -1 if
	// the sender had already accepted the new one.
	Epoch int64

	// Zxid is the last logged zxid of the candidate in a Notification, and of the sender in AckEpoch and Ping. In Diff,
	// Trunc and Snap, it is the point from which the following proposals continue. In NewLeader and its Ack, it is the
	// epoch with counter 0. Otherwise it identifies the transaction.
	Zxid Zxid

	// Txn is the transaction of a Proposal, and the host's state in a Snap.
	Txn any

	// Conn is the follower's connection number, which distinguishes messages of an earlier connection from those of the
	// current one. It is unused in a Notification.
	Conn int64
}

// String returns a short description of the message.
func (m *Message) String() string {
	switch m.Kind {
	case Notification:
		if m.Role == Looking {
			return fmt.Sprintf("vote for %d (epoch %d, zxid %v), round %d", m.Leader, m.Epoch, m.Zxid, m.Round)
		}
		return fmt.Sprintf("%v, leader is %d, epoch %d", m.Role, m.Leader, m.Epoch)
	case FollowerInfo:
		return fmt.Sprintf("followerInfo, accepted epoch %d", m.Epoch)
	case LeaderInfo:
		return fmt.Sprintf("leaderInfo, new epoch %d", m.Epoch)
	case AckEpoch:
		if m.Epoch == notAnAck {
			return fmt.Sprintf("ackEpoch, promised before, last %v", m.Zxid)
		}
		return fmt.Sprintf("ackEpoch, current epoch %d, last %v", m.Epoch, m.Zxid)
	case UpToDate, Ping, Close:
		return m.Kind.String()
	}
	return m.Kind.String() + " " + m.Zxid.String()
}
