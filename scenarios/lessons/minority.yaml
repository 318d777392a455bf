title: Losing the quorum
chapter: Server failures
goal: See what happens to a lock when two of three servers crash.
tags: [quorum, minority, partition, split brain]
questions:
  - What happens when most of the ZooKeeper servers are down?
  - What is the minimum number of servers that a cluster needs to keep running?
  - How does ZooKeeper prevent split brain?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperInternals.html#sc_quorum
  - https://github.com/apache/curator/blob/apache-curator-5.4.0/curator-framework/src/main/java/org/apache/curator/framework/state/ConnectionState.java
  - https://github.com/apache/zookeeper/pull/2058
text: |
  c1 holds the lock and c2 is waiting when two of the three servers crash. The third is healthy and
  has all the data, but **a minority cannot accept writes**. If it accepted one, the other two
  could later form a majority without it, and the write would be lost.

  - The clients are disconnected. By default, they cannot reconnect even to read.
  - No other client can acquire the lock. But c1 cannot tell this outage from a partition, so it
    should pause its work.
  - The servers expire no session during the outage. Only a leader expires sessions, and a new
    leader restarts every session timer.
  - When a second server returns, there is a majority again and service resumes.

  Here c1 keeps its session, as the Java client of ZooKeeper 3.8.0 does. Curator, and the Java
  client since 3.9.3, give up a session on their own timers, so **their holder loses the lock** in a
  long outage.

  The session timeout is {{session_timeout}} here: the clients request {{timeout}}, and by default
  ZooKeeper grants between 2 and 20 ticks of {{tick}}.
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
  - say: c1 holds the lock, and c2 is waiting. Every write needs a quorum, here two of the three servers.
    when: holders == ['c1'] and c2.waits
  - wait: 1s
  - predict:
      ask: Two servers are about to crash, and c1 will then try to release the lock. When will c2 get it?
      choices:
        now: immediately
        expiry: when c1's session expires
        quorum: when a second server returns
      answer: "= session.expired > 0 ? 'expiry' : c2.acquired_ms - c1.disconnected_ms > T ? 'quorum' : 'now'"
      because: Without a quorum there is no leader, so the servers can neither commit a write nor expire a session.
    when: c1.holds and c2.waits
    finally: c2.acquired_ms >= 0 and session.expired == 0
  - crash: zk3
  - crash: zk2
  - until: c1 disconnected
  - release: c1
  - wait: "= (timeout < tick * 2 ? tick * 2 : timeout) * 2"
  - say: "The outage has lasted {{(timeout > session_timeout ? timeout : session_timeout) * 2}}, yet no session has expired, although the session timeout is {{session_timeout}}."
    when: session.expired == 0 and c2.acquired_ms < 0
  - wait: 10ms
  - restart: zk2
  - wait: 500ms
  - say: A new leader restarts every session's timer, so the clients have time to return.
    finally: session.expired == 0
  - until: c2 holds
  - until: settled
  - conclude: Without a quorum, the lock was unavailable, but it never had two holders.
    when: holders == ['c2'] and max_holders == 1
    end: true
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
  result: The lock was unavailable without a quorum, but no session expired.
  saw: "sessions expired: {{session.expired}}, max concurrent holders: {{max_holders}}"
