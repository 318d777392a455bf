title: How a write is replicated
chapter: Beyond locks
goal: See when a write commits, and why a client can still read the old value.
tags: [quorum, replication, zab, atomic broadcast, consistency, stale read]
questions:
  - How does ZAB commit a write?
  - Is ZooKeeper strongly consistent?
  - Why does another client not see my write yet?
source: https://zookeeper.apache.org/doc/current/zookeeperInternals.html
text: |
  Three servers, called an *ensemble*, each keep a copy of the tree. c1 is connected to zk1 and
  sends a write.

  - zk1 **forwards** the write to the leader, zk3.
  - zk3 **proposes** it to the followers. Each logs it to disk and acknowledges it.
  - Once a **majority** has logged the write, it can survive a server crash. zk3 tells the followers
    to **commit** it, and c1 gets its reply.

  zk2 has a slow link and has not received the write yet. Each server answers reads from its own
  copy, so reads are cheap but can be stale. All clients still see the writes in the same order.
params:
  far: {default: 2s, min: 0s, max: 3s, about: extra latency between zk2 and zk3}
world:
  servers: 3
  tree: {/lock/setting: old}
lock: |
  """One client writes a value, and the others poll until they see it."""

  def write(my):
      set("setting", "new")

  def read(my):
      while get("setting") != "new":
          pause(5000)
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
expect:
  - requests.set == 1
card:
  term: Replication
  means: Each server keeps a copy of the data. A write commits when a majority has logged it, and the remaining servers catch up later.
  result: "{{requests.get > 2 ? 'A client read the old value after the write had succeeded.' : 'Both readers saw the new value at once.'}}"
  saw: "delay {{far}}: {{requests.get}} reads in all to see the new value, {{slack > 0 ? 'an unknown number of' : peer_messages}} messages between servers"
  try: {far: 0s}
