title: Losing the quorum
chapter: Server failures
goal: See what happens to a lock when two of three servers crash.
tags: [quorum, minority, partition, split brain]
questions:
  - What happens when most of the ZooKeeper servers are down?
  - What is the minimum number of servers that a cluster needs to keep running?
  - How does ZooKeeper prevent split brain?
source: https://zookeeper.apache.org/doc/r3.9.3/zookeeperInternals.html#sc_quorum
text: |
  c1 holds the lock and c2 is waiting when two of the three servers crash. The third is healthy and
  has all the data, but **a minority cannot serve clients**. If it accepted a write, the other two
  could later form a majority without it, and the write would be lost.

  - The clients are disconnected and cannot reconnect.
  - c1 still holds the lock, because no other client can acquire it. It cannot tell this from a partition, so it should pause.
  - No session expires during the outage. Only a leader expires sessions, and a new leader restarts
    every session timer.
  - When a second server returns, there is a majority again and service resumes.

  The session timeout is {{session_timeout}} here: the clients request {{timeout}}, and ZooKeeper grants
  between 2 and 20 ticks of {{tick}}.
params:
  timeout: {default: 6s, min: 2s, max: 1h, about: session timeout requested by the clients}
  tick: {default: 2s, min: 50ms, max: 1m, about: interval between session expiry checks (tickTime)}
processes: 2
world:
  servers: 3
  tick: = tick
  timeout: = timeout
lock: queue
script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock, and c2 is waiting for it.
    when: holders == ['c1'] and c2.waits
  - wait: 1s
  - say: Two of the three servers are about to crash. c1 will then try to release the lock.
    when: c1.holds
    finally: c1.released_ms >= 0
  - predict:
      ask: When will c2 get the lock?
      choices:
        now: immediately
        expiry: when c1's session expires
        quorum: when a second server returns
      answer: "= session.expired > 0 ? 'expiry' : c2.acquired_ms - c1.disconnected_ms > T ? 'quorum' : 'now'"
      because: Without a quorum there is no leader, so no write can commit and no session can expire.
    when: c1.holds and c2.waits
    finally: c2.acquired_ms >= 0 and session.expired == 0
  - crash: zk3
  - crash: zk2
  - until: c1 disconnected
  - say: ZooKeeper needs a majority of its servers, called a quorum. With only one running, c1's release has to wait.
    when: c1.holds
  - release: c1
  - wait: "= (timeout < tick * 2 ? tick * 2 : timeout) * 2"
  - say: "The outage has lasted {{(timeout > session_timeout ? timeout : session_timeout) * 2}}, yet no session has expired, although the session timeout is {{session_timeout}}. Now a second server restarts."
    when: session.expired == 0 and c2.acquired_ms < 0
  - restart: zk2
  - until: c2 holds
  - release: c2
expect:
  - max_holders == 1
  - session.expired == 0
  - session.open == 2
  - acquired == ["c1", "c2"]
  - c2.acquired_ms - c1.disconnected_ms > 2 * T
card:
  term: Quorum
  means: A majority of the servers. A write commits only when a quorum has logged it, so a minority cannot change anything.
  saw: "sessions expired: {{session.expired}}, max concurrent holders: {{max_holders}}"
