# Common claims about locks, and the runs that test them. A claim is true if every run supports it.
# If only some do, it is true under the conditions ("if") of those runs.
# "saw" states only what the player shows, which can end before the run does.

- says: A ZooKeeper lock cannot be lost through a timeout.
  runs:
    - lesson: session-expiry
      test: max_holders == 1
      saw: The holder's session timed out during a partition. For {{overlap_ms}} ms, {{max_holders}} clients thought they held the lock.
# https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
- says: No two clients ever think they hold the same lock, as ZooKeeper's recipe page says.
  runs:
    - lesson: matrix
      set: {lock: queue, fault: holder-pause}
      test: max_holders == 1
      saw: With that page's queue lock, the holder paused until its session had expired, and {{max_holders}} clients thought they held the lock.
    - lesson: matrix
      set: {lock: queue, fault: holder-cut}
      test: max_holders == 1
      saw: The holder kept working during a long partition, and {{max_holders}} clients thought they held the lock.
- says: Stopping at a disconnection is enough to prevent two holders.
  runs:
    - lesson: isolated-follower
      test: max_holders == 1
      saw: The holder's server was partitioned from the leader, but kept answering heartbeats. The holder stopped as soon as it was disconnected, {{overlap_ms}} ms after another client had acquired the lock.
- says: If the holder crashes halfway, its work is undone.
  runs:
    - lesson: half-done
      test: account.holds == 100
      saw: The holder crashed after the first of two writes to an account that started at 100. The next holder found a balance of {{account.holds}}. A lock does not roll back half-done work.
- says: An ephemeral znode prevents deadlocks.
  runs:
    - lesson: crash-ephemeral
      if: the deadlock is caused by a crashed holder
      test: len(waiting) == 0
      saw: The first holder crashed. Its session expired, and {{acquired[1]}} got the lock.
    - lesson: two-locks
      test: len(waiting) == 0
      saw: "{{len(waiting)}} clients deadlocked by acquiring two locks in opposite orders."
- says: ZooKeeper locks do not depend on the servers' wall clocks.
  runs:
    - lesson: matrix
      set: {lock: queue, fault: clock-jump}
      test: max_holders == 1
      saw: Every server's clock jumped by an hour, and at most {{max_holders}} client held the lock at a time. ZooKeeper times sessions with a monotonic clock.
- says: Redis locks do not depend on the servers' wall clocks.
  runs:
    - lesson: matrix
      set: {lock: redis, fault: clock-jump}
      test: max_holders == 1
      saw: Every server's clock jumped by an hour. The key expired early, and {{max_holders}} clients thought they held the lock.
- says: Losing the connection to ZooKeeper means losing the lock.
  runs:
    - lesson: matrix
      set: {lock: queue, fault: restart-blank}
      test: c1.disconnected_ms < 0 or session.expired > 0
      saw: The holder lost its connection when the servers restarted. It reconnected in time, and {{session.expired}} sessions expired.
    - lesson: matrix
      if: the session expires before the client reconnects
      set: {lock: queue, fault: holder-cut}
      test: session.expired > 0
      saw: The holder was partitioned for 20 s with a 6 s session timeout, and {{session.expired}} session expired.
- says: A slow callback causes the session to expire.
  runs:
    - lesson: matrix
      set: {lock: queue, fault: holder-slow}
      test: session.expired > 0
      saw: Each holder worked for 18 s with a 6 s session timeout. The client library kept sending heartbeats, so {{session.expired}} sessions expired.
    - lesson: matrix
      if: it stops the heartbeats for longer than the session timeout
      set: {lock: queue, fault: holder-pause}
      test: session.expired > 0
      saw: The whole process paused for 18 s, and {{session.expired}} session expired.
- says: A ZooKeeper ensemble needs an odd number of servers.
  runs:
    - lesson: leader-failover
      set: {servers: 4}
      test: len(acquired) < n
      saw: One of four servers crashed, and the lock passed to {{acquired[1]}} while that server was still down. However, four servers tolerate no more failures than three.
- says: A ZooKeeper ensemble needs more than three servers.
  runs:
    - lesson: leader-failover
      set: {servers: 3}
      test: len(acquired) < n
      saw: One of three servers crashed, and the lock passed to {{acquired[1]}} while that server was still down.
- says: Every server in an ensemble returns the latest value.
  runs:
    - lesson: write
      test: requests.get == 2
      saw: Two clients read from different servers just after a write. One saw the new value, and the other the old one.
- says: A watch reports every change.
  runs:
    - lesson: missed-change
      test: watch_events == requests.set
      saw: The value changed {{requests.set}} times, but a one-time watch delivered only {{watch_events}} notification.
- says: A queue of sequential znodes is fair.
  runs:
    - lesson: queue
      set: {n: 50}
      test: violations == 0 and acquired[0] == "c1" and acquired[49] == "c50" and requests.total == 5 * n - 2
      saw: "{{n}} clients acquired the lock in order of arrival, using {{requests.total}} requests."
- says: A queue lock needs no polling.
  runs:
    - lesson: long-hold
      test: requests.total == 8 and watch_events == 1
      saw: The holder kept the lock for 10 s. The two clients sent {{requests.total}} requests, not counting heartbeats. With one server, the notified waiter acquired the lock {{c2.acquired_ms - c1.released_ms}} ms after the release.
    - lesson: long-hold
      set: {lock: polling}
      test: requests.total > 8 and watch_events == 0
      saw: With a lock that polls every 200 ms instead, they sent {{requests.total}} requests, of which {{failed.create}} failed because the lock was held. The waiter acquired it {{c2.acquired_ms - c1.released_ms}} ms after the release.
- says: If all clients watch the same znode, each release wakes every waiter.
  runs:
    - lesson: herd
      set: {n: 50}
      test: watch_events == n * (n - 1) / 2
      saw: "{{n}} releases caused {{watch_events}} notifications: {{n - 1}} for the first, {{n - 2}} for the second, and so on. This is the herd effect."
- says: Clients must poll for a Redis lock.
  runs:
    - lesson: matrix
      set: {lock: redisson, fault: nothing}
      test: c2.acquired_ms - c1.released_ms > 50
      saw: A waiter was notified through a pub/sub channel and acquired the lock {{c2.acquired_ms - c1.released_ms}} ms after the release.
- says: Redis cannot support read/write locks.
  runs:
    - lesson: redis-read-write
      test: violations > 0 or max_holders < 2
      saw: "{{max_holders}} readers shared the lock, and the writer had to wait. However, this recipe has no queue, so later readers overtook the writer."
- says: Redlock survives the permanent loss of one server.
  runs:
    - lesson: matrix
      set: {lock: redlock, fault: leader-crash-unheard}
      test: max_holders == 1 and len(acquired) == 3
      saw: One of five masters crashed, and at most {{max_holders}} client held the lock at a time.
- says: Redlock is safe when a master restarts without its data.
  runs:
    - lesson: redlock-restart
      test: max_holders == 1
      saw: The master restarted immediately without the key, and {{max_holders}} clients thought they held the lock.
    - lesson: redlock-restart
      if: the master stays down for longer than a lease
      set: {fixed: true}
      test: max_holders == 1
      saw: The master stayed down, so the second client got no majority, and at most {{max_holders}} client held the lock at a time.
- says: A lock service can prevent writes by clients that have lost the lock.
  runs:
    - lesson: gc-pause
      test: writes.late == 0
      saw: A holder paused, lost the lock and then resumed. The account accepted {{writes.late}} late write.
    - lesson: gc-pause
      if: the protected resource checks fencing tokens and has seen a newer one
      set: {fenced: true}
      test: writes.late == 0
      saw: The account rejected {{writes.refused}} late write because the token was out of date.
- says: A row with a unique key is all that a lock needs.
  runs:
    - lesson: matrix
      if: nothing fails
      set: {lock: table, fault: nothing}
      test: len(waiting) == 0 and max_holders == 1
      saw: All {{len(acquired)}} clients acquired the lock in turn.
    - lesson: matrix
      set: {lock: table, fault: holder-crash}
      test: len(waiting) == 0
      saw: The holder crashed, and its row blocked the other {{len(waiting)}} clients forever.
- says: A database lock tied to a connection is safe without a timeout.
  runs:
    - lesson: table-connection
      if: the only failures are client process crashes, and the transaction that holds the lock also commits every protected write
      set: {breaks: process}
      test: max_holders == 1 and len(waiting) == 0
      # testWritesUnderLock in package database follows this advice on PostgreSQL.
      saw: >-
        The holder crashed, and the next client acquired the lock {{c2.acquired_ms - c1.crashed_ms}} ms later.
        This recipe releases with ROLLBACK, which also discards the transaction's writes. To keep them, delete the lock's row and then COMMIT.
    - lesson: table-connection
      set: {breaks: network}
      test: max_holders == 1 and len(waiting) == 0
      saw: A partition left the holder's connection open, so {{len(waiting)}} client stayed blocked.
    - lesson: table-connection
      set: {breaks: database}
      test: max_holders == 1 and len(waiting) == 0
      saw: The database lost the lock when it restarted, and {{max_holders}} clients thought they held it.
# c1 starts at 100 ms. It is connected at 102 ms on Redis and 106 ms on ZooKeeper; TestAcquireTimes checks both.
- says: A Redis lock is faster than a ZooKeeper lock.
  runs:
    - lesson: matrix
      if: the lock is uncontended
      set: {lock: redis, fault: nothing}
      test: c1.acquired_ms - 102 < 5
      saw: These runs count only network latency, 1 ms each way. Redis does not wait for its replicas, so an uncontended acquire took {{c1.acquired_ms - 102}} ms, or {{c1.acquired_ms - 100}} ms including connection setup.
    - lesson: matrix
      set: {lock: queue, fault: nothing}
      test: c1.acquired_ms - 106 > 5
      saw: In ZooKeeper, where a write needs a quorum of the three servers, it took {{c1.acquired_ms - 106}} ms, or {{c1.acquired_ms - 100}} ms including connection setup.
    - lesson: matrix
      if: the Redis lock notifies its waiters
      set: {lock: redisson, fault: nothing}
      test: c2.acquired_ms - c1.released_ms < 7
      saw: Under contention, a Redis client that was notified acquired the lock {{c2.acquired_ms - c1.released_ms}} ms after the release.
    - lesson: matrix
      set: {lock: queue, fault: nothing}
      test: c2.acquired_ms - c1.released_ms > 7
      saw: With three servers, a ZooKeeper client that was notified acquired it {{c2.acquired_ms - c1.released_ms}} ms after the release.
    - lesson: matrix
      set: {lock: redis, fault: nothing}
      test: min(c2.acquired_ms, c3.acquired_ms) - c1.released_ms < 7
      saw: A Redis client that polled every 200 ms acquired it {{min(c2.acquired_ms, c3.acquired_ms) - c1.released_ms}} ms after the release.
- says: A ZooKeeper lock takes more code than a Redis or database lock.
  runs:
    - lesson: failover
      set: {service: zookeeper}
      test: script_lines > 20
      saw: The ZooKeeper recipe has {{script_lines}} lines of code.
    - lesson: matrix
      if: it must recover from a lost reply
      set: {lock: queue-marked, fault: lost-reply}
      test: script_lines > 20 and len(acquired) == 3
      saw: To recover from a lost reply, it needs {{script_lines}} lines. The database recipe below also recovers, but the Redis recipe only waits out its lease.
    - lesson: failover
      set: {service: redis}
      test: script_lines <= 20
      saw: The Redis recipe has {{script_lines}} lines, including the Lua script that compares and deletes the key atomically.
    - lesson: failover
      set: {service: database}
      test: script_lines <= 20
      saw: The database recipe has {{script_lines}} lines, including the SQL that takes over an expired row.
- says: A lock is safer in Redis than in a database.
  runs:
    - lesson: matrix
      set: {lock: redis, fault: holder-pause}
      test: max_holders == 1
      saw: In Redis, a holder paused for longer than its lease, and {{max_holders}} clients thought they held the lock.
    - lesson: matrix
      set: {lock: table-lease, fault: holder-pause}
      test: max_holders > 1
      saw: With a lease in a database row, the same pause also left {{max_holders}} clients thinking they held it. Failover is not compared, because the simulated database has no replicas.
