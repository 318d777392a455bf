// Package zab implements Zab, the atomic broadcast protocol of ZooKeeper 3.8.
//
// A [Peer] is a deterministic state machine with no network, clock or goroutines. Transactions are
// opaque to it. Its caller, the host, supplies inputs through [Peer.Step], [Peer.Tick], [Peer.Lost]
// and [Peer.Propose], then performs the effects returned by [Peer.Ready] in order.
//
// # Guarantees
//
// These guarantees assume that [Config.CommitQuorum] is at least a majority, as it is by default. All servers deliver
// transactions in the same order. A delivered transaction is never lost, provided that servers keep their disks and a
// majority recovers. A proposal that has not been delivered may or may not survive a crash.
//
// # Protocol
//
// Safety rests on the fact that any two majorities overlap. A zxid consists of the leader's epoch
// and a counter. Each server persists its log, its delivered state, the last epoch it accepted
// (acceptedEpoch), and the epoch of the last leader it synchronized with (currentEpoch); see
// [Persistent].
//
//   - Election. Each server votes for itself, then adopts any better vote, comparing epoch, zxid
//     and server ID in that order. A quorum of equal votes selects a candidate. Safety does not
//     depend on this choice.
//   - Discovery. The candidate collects acceptedEpoch from a quorum (followerInfo) and proposes a
//     higher epoch (leaderInfo). Followers promise to ignore older leaders and report their history
//     (ackEpoch). A follower that is ahead of the candidate is rejected, so a quorum of
//     acknowledgements proves that the candidate has every committed transaction.
//   - Synchronization. The leader updates each follower's log with diff, trunc or snap. On
//     newLeader, the follower persists the log and currentEpoch. Once a quorum acknowledges, the
//     log is committed, and upToDate lets followers serve clients.
//   - Broadcast. The leader logs and proposes each transaction, and commits it when a quorum,
//     including itself, has acknowledged it.
//
// A follower starts a new election after syncLimit without a message from its leader. A leader does
// so when it loses contact with its quorum.
//
// # Network assumptions
//
// Links deliver messages in order and without gaps. When a connection breaks, messages in flight
// are lost, and the host must call Lost before delivering any message from a new connection. One
// link carries both election and replication traffic; [Message.Conn] distinguishes successive
// connections to a leader.
//
// # Comparison with ZooKeeper
//
// As in ZooKeeper, a follower that has accepted a higher epoch than the current leader's cannot
// join until the next election. A diverged follower receives a snapshot instead of trunc if the
// leader's history continues past the divergence.
//
// Unlike in ZooKeeper, each step is atomic: state is persisted before messages are sent, and a follower adopts a
// history and its epoch together. The races in ZOOKEEPER-3911, -4643 and -4646 therefore cannot occur. Observers,
// weights and reconfiguration are not implemented. A follower that needs proposals that the leader has compacted
// receives a snapshot; see [Config.CommitLog].
//
// Names follow org.apache.zookeeper.server.quorum and Junqueira, Reed and Serafini, "Zab:
// High-performance broadcast for primary-backup systems" (DSN 2011).
//
// # Testing
//
// "make test" checks the invariants on a sample of random schedules. For a longer run:
//
//	go test ./fakezk/internal/zab -run TestRandomSchedules -zab.schedules 100000
package zab
