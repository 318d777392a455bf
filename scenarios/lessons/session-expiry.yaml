title: Session expiry
chapter: Holder failures
goal: See how a partitioned client can lose the lock without knowing it.
tags: [session expiry, session timeout, partition, two holders]
questions:
  - What happens to my lock when the session expires?
  - Do I lose the lock in a network partition?
  - Can two clients hold a ZooKeeper lock at the same time?
  - Why did my ephemeral node disappear by itself while the client was running?
  - Why do I get SessionExpired only after reconnecting?
  - Can I revoke a lock that another client holds?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions
  - https://github.com/apache/zookeeper/pull/2058
  - https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_revocableSharedLocks
text: |
  c1 holds the lock when a network partition separates it from the server. c1 keeps running and
  sending heartbeats, but gets no replies.

  - After two thirds of the session timeout, c1's client library reports that it is
    **disconnected**. c1 still thinks it holds the lock.
  - At the first tick after the full timeout, the server expires the session and deletes c1's znode.
    c2 acquires the lock. Now **two clients think they hold it**.
  - c1 learns that its session has **expired** only when it reconnects.

  The simulated client behaves like the Java client in ZooKeeper 3.8.0. Since 3.9.3, the Java client
  expires its own session after 4/3 of the timeout without contact (ZOOKEEPER-4508). By then,
  another client may already hold the lock. A kazoo client that keeps sending requests may not even
  notice the disconnection (see `silent-partition`).

  A server cannot distinguish a crashed holder from an unreachable one, so the protected resource
  must reject writes from former holders (see `gc-pause`). Stopping work at a disconnection would
  help in this run, but is not enough: a paused holder, or one whose server is cut off from the
  others, finds out too late.

  An operator can **revoke** a lock by deleting the holder's znode. Two clients then think they hold
  it, because the first is not notified unless it watches its own znode. ZooKeeper's recipe for
  revocable locks instead asks the holder to release.

  The session timeout is {{session_timeout}} here: the clients request {{timeout}}, and by default
  ZooKeeper grants between 2 and 20 ticks of {{tick}}.
params:
  timeout: {default: 6s, min: 300ms, max: 1h, about: session timeout requested by the clients}
  tick: {default: 2s, min: 50ms, max: 1m, about: interval between session expiry checks (tickTime)}
processes: 3
world:
  tick: = tick
  timeout: = timeout
lock: queue
script:
  - repeat: 3
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock. c2 is waiting for c1, and c3 is waiting for c2.
    when: holders == ['c1'] and c2.waits and c3.waits
  - wait: = timeout / 2
  - say: c1's heartbeats stop reaching the server.
  - cut: c1
  - until: c1 disconnected
  - predict:
      ask: c1 knows it is disconnected, but ignores that and keeps working. If the partition lasts, how many clients will think they hold the lock at the same time?
      choices: ["0", "1", "2", "3"]
      answer: = max_holders
      because: The server can pass the lock to c2, but it cannot notify c1. From then on, the lock does not protect c1's work.
    when: holders == ['c1'] and c1.view == 'disconnected'
    finally: c2.acquired_ms >= 0
  - until: c2 holds
  - conclude: The lock passed to c2 because the server stopped receiving c1's heartbeats. This is session expiry, and c1 is unaware of it.
    when: c1.holds and c2.holds
  - wait: = timeout / 2
  - say: The partition heals.
  - heal: c1
  - until: c1 expired
  - until: settled
  - release: holder
  - until: c3 holds
  - release: holder
expect:
  - max_holders == 2
  - violations == 1
  - overlap_ms > 0
  - acquired == ["c1", "c2", "c3"]
  - c1.expired_ms - c1.last_heard_ms > T - slack
  - c1.expired_ms - c1.last_heard_ms <= latest_expiry + slack
  - c1.disconnected_ms < c1.expired_ms
  - c1.told_expired_ms > c2.acquired_ms
  - c1.phase == "failed"
card:
  term: Session expiry
  means: The server expires a session when its heartbeats stop, even if the client is still running. The client may not find out until it reconnects.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms) + '' ms'' : ''''}}'
