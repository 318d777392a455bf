title: Stale reads
chapter: Server failures
goal: See why reading its own znode does not prove that a client holds the lock.
tags: [partition, stale read, sync, two holders]
questions:
  - Can ZooKeeper return stale data?
  - When do I need to call sync before a read?
  - How do I check that I still hold the lock?
source: https://zookeeper.apache.org/doc/r3.9.3/zookeeperInternals.html#sc_consistency
text: |
  c1 holds the lock. As a precaution, it checks that its znode still exists before it writes to the
  protected account. c1 is connected to the follower zk1, which is then **partitioned** from the
  other two servers.

  - Until zk1 detects the partition, it keeps answering c1's reads and heartbeats from its own data.
  - The leader no longer hears from c1. After {{timeout}}, it expires the session, and c2 acquires
    the lock.
  - c1's check returns an outdated result. Both clients write, and one update is lost.

  Reads are cheap because a single server answers them, but even a healthy follower can lag
  slightly. With `fixed=true`, c1 first calls `sync`, which makes zk1 catch up with the leader. zk1
  cannot reach the leader, so c1 gets no reply and does not write.

  Even so, the check is not enough. A former leader can answer `sync` from stale data, and any reply
  can be out of date by the time it arrives. The account must check a fencing token, as in the
  lesson `gc-pause`.
params:
  fixed: {default: false, about: call sync before reading}
  timeout: {default: 4s, min: 4s, max: 6s, about: session timeout requested by the clients}
processes: 2
world:
  servers: 3
  timeout: = timeout
lock: "= fixed ? 'queue-syncing' : 'queue-asking'"
job:
  writes: true
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - say: c1 holds the lock through zk1. c2 waits through zk2.
    when: holders == ['c1'] and c2.waits
  - say: c1's server is cut off.
  - cut: {node: zk1, from: zk2}
  - cut: {node: zk1, from: zk3}
  - until: c2 holds
  - say: zk1 still answers c1's heartbeats, so c1 suspects nothing.
    when: c1.holds and c1.view == 'connected'
  - predict:
      ask: "c1 {{fixed ? 'calls sync, then ' : ''}}asks zk1 whether its znode still exists. What reply does it get?"
      choices:
        exists: the znode exists
        deleted: the znode does not exist
        none: no reply
      answer: "= writes.late > 0 ? 'exists' : 'none'"
      because: zk1 answers from the data it had before the partition, unless c1 calls sync first.
    when: c1.holds and c2.holds
    finally: "writes.late == (fixed ? 0 : 1)"
  - release: c1
  - wait: 1s
  - conclude: "{{fixed ? 'The sync cannot complete during the partition, so c1 avoids a stale read.' : 'zk1 reported a znode that had already been deleted. c1 trusted this stale read and wrote without the lock.'}}"
    finally: "writes.late == (fixed ? 0 : 1)"
  - release: c2
  - wait: 10s
  - say: A server that rejoins the ensemble first catches up with the leader.
  - heal: {node: zk1, from: zk2}
  - heal: {node: zk1, from: zk3}
expect:
  - max_holders == 2
  - "writes.late == (fixed ? 0 : 1)"
card:
  term: Stale read
  means: A read that returns outdated data because the server lags behind the leader. Calling sync first makes the server catch up with its leader.
  saw: "{{fixed ? 'with' : 'without'}} sync: late writes {{writes.late}}, balance {{account.holds}}, amount lost {{account.lost}}"
  next: {fixed: true}
  try: {fixed: = not fixed}
