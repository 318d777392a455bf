title: Stale reads
chapter: Server failures
goal: See why reading its own znode does not prove that a client holds the lock.
tags: [partition, stale read, sync, two holders, FIFO client order, linearizable writes, read your writes]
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
  - The leader no longer hears from c1. Some time after the {{timeout}} timeout, it expires the
    session, and c2 acquires the lock.
  - c1's check returns an outdated result. Both clients write, and one update is lost.

  Reads are cheap because a single server answers them, but even a healthy follower can lag
  slightly. With `fixed=true`, c1 first calls `sync`, which makes zk1 catch up with the leader. zk1
  cannot reach the leader, so c1 gets no reply and does not write.

  Acquiring the queue lock needs no `sync`. A client's requests run in the order in which it sent
  them (**FIFO client order**), so it reads its own writes. The list that follows its `create`
  therefore has every znode that is still ahead of it.

  Even with `sync`, a check before a write is not enough. A former leader can answer `sync` from
  stale data, and any reply can be out of date by the time it arrives. The account must check a
  fencing token, as in the lesson `gc-pause`.
params:
  fixed: {default: false, about: call sync before reading}
  timeout: {default: 4s, min: 4s, max: 6s, about: session timeout requested by the clients}
processes:
  c1:
  c2: [acquire, read, hold, write, hold, release]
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
  - say: c1 holds the lock through zk1, and c2 waits through zk2. A client always reads its own writes, but a stale read can miss those of others.
    when: holders == ['c1'] and c2.waits
  - wait: 10ms
  - cut: {node: zk1, from: zk2}
  - cut: {node: zk1, from: zk3}
  - until: c2 holds
  - wait: 10ms
  - say: zk1 still answers c1's heartbeats, so c1 suspects nothing.
    when: c1.holds and c1.view == 'connected'
  - predict:
      ask: "{{fixed ? 'Before it writes, c1 calls sync and then asks zk1 whether its znode exists. Will c1 write?' : 'Before it writes, c1 asks zk1 whether its znode exists. Will c1 write?'}}"
      choices:
        exists: yes, zk1 finds the znode
        deleted: no, the znode is gone
        none: no, zk1 does not reply
      answer: "= writes.late > 0 ? 'exists' : 'none'"
      because: "{{fixed ? 'zk1 cannot answer a sync without the leader.' : 'zk1 answers from the data it had before the partition.'}}"
    when: c1.holds and c2.holds
    finally: "writes.late == (fixed ? 0 : 1)"
  - release: c1
  - if: = fixed
    do:
      - until: c1 failed
      - conclude: The sync cannot complete during the partition, so c1 avoids a stale read.
        finally: writes.late == 0
        end: true
      - release: c2
      - wait: 500ms
    else:
      - wait: 1s
      - conclude: c2 is the rightful holder, but the balance that it read is now out of date.
        when: c2.holds and writes.late == 1
      - release: c2
      - wait: 500ms
      - conclude: c1 trusted a stale read, so it wrote during c2's turn, and a deposit was lost.
        when: writes.late == 1 and account.lost > 0
        end: true
  - release: c2
  - wait: 10s
  - heal: {node: zk1, from: zk2}
  - heal: {node: zk1, from: zk3}
expect:
  - max_holders == 2
  - "writes.late == (fixed ? 0 : 1)"
card:
  term: Stale read
  means: A read that returns outdated data because the server lags behind the leader. Calling sync first makes the server catch up with its leader.
  saw: "{{fixed ? 'with' : 'without'}} sync: late writes {{writes.late}}, final balance {{account.holds}}, amount lost {{account.lost}}"
  next: {fixed: true}
  try: {fixed: = not fixed}
