processes: 2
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
card:
  term: Stale read
  means: A read that returns outdated data because the server lags behind the leader. Calling sync first makes the server catch up with its leader.
  saw: "{{fixed ? 'with' : 'without'}} sync: late writes {{writes.late}}, balance {{account.holds}}, amount lost {{account.lost}}"
  next: {fixed: true}
  try: {fixed: = not fixed}
