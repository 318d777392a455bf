processes:
  c1: [run: write]
  c2: [wait, run: read]
  c3: [wait, run: read]
script:
  - start: c2
  - until: settled
  - start: c3
  - until: settled
  - say: c2 is connected to zk2, and c3 is connected to the leader, zk3.
    when: c2.view == 'connected' and c3.view == 'connected'
  - delay: {node: zk2, from: zk3, by: = far}
  - start: c1
  - until: c1 done
  - say: c1 has written a new value through zk1, and the write has been acknowledged.
    when: c1.phase == 'done' and requests.set == 1
  - predict:
      ask: c2 and c3 now read the znode. Which of them will see the new value?
      choices:
        neither: neither
        both: both
        one: only one
      answer: "= requests.get > 3 ? 'neither' : requests.get > 2 ? 'one' : 'both'"
      because: A write is acknowledged once two of the three servers have it, but each read goes to a single server.
    when: c1.phase == 'done'
  - go on: [c2, c3]
  - wait: = far + duration('1s')
  - say: A slow link delays the writes on their way to a server, but does not reorder them.
    when: far > duration('0s')
  - delay: {node: zk2, from: zk3, by: 0s}
  - until: c2 done
  - until: c3 done
  - conclude: "Replication is complete: every server has the new value, and both readers have seen it."
    when: c2.phase == 'done' and c3.phase == 'done'
