title: How a write is replicated
chapter: Beyond locks
goal: See when a write commits, and why a client can still read the old value.
tags: [quorum, replication, zab, atomic broadcast, consistency, stale read, consensus]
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

  Over a slow link, zk2 receives the write later. Each server answers reads from its own copy, so
  reads are cheap but can be stale. All clients still see the writes in the same order.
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
  c1: [wait, run: write, wait]
  c2: [wait, run: read]
  c3: [wait, run: read]
script:
  - start: c2
  - until: settled
  - start: c3
  - until: settled
  - start: c1
  - until: settled
  - delay: {node: zk2, from: zk3, by: = far}
  - go on: c1
  - wait: 500us
  - say: c1 asks its server to change the value to "new". Replication must bring that write to all three copies.
  - predict:
      ask: c2 and c3 will read the znode as soon as c1 gets its reply. Which of them will see the new value?
      choices:
        neither: neither
        both: both
        one: only one
      answer: "= c2.waits ? 'one' : c2.phase == 'done' ? 'both' : 'unknown'"
      because: A write is acknowledged once two of the three servers have it, but each read goes to a single server.
    finally: c1.phase == 'done' and requests.set == 1
  # A message takes 1 ms in the simulator, so each of these steps shows one stage of the write. Real servers may have
  # replied by then, which hides the earlier stages.
  - say: A follower cannot decide a write, so it forwards it to the leader.
    when: c1.phase == 'running' and messages == requests.total
  - wait: 1ms
  - say: The leader logs the write, and proposes it to both followers.
    when: c1.phase == 'running' and messages == requests.total
  - wait: 1ms
  - say: When the proposal reaches a follower, the follower logs it and sends an ack.
    when: c1.phase == 'running' and messages == requests.total
  - wait: 1ms
  - say: The leader commits a write once a majority has logged it. Its own ack and one follower's make two of three.
    when: c1.phase == 'running'
  - wait: 1ms
  - say: The follower applies the commit, and only then replies to its client.
    when: c1.phase == 'running'
  - until: c1 idle
  - say: A server answers a read from its own copy, without asking the others.
  - go on: [c2, c3]
  - until: c3 done
  - wait: 100ms
  - conclude: A committed write is safe, but a client sees it only once it has reached that client's server.
    when: c1.phase == 'idle' and c3.phase == 'done'
    end: true
  - go on: c1
  - wait: = far + duration('1s')
  - delay: {node: zk2, from: zk3, by: 0s}
  - until: c2 done
expect:
  - requests.set == 1
card:
  term: Replication
  means: Each server keeps a copy of the data. A write commits when a majority has logged it, and the remaining servers catch up later.
  result: "{{requests.get > 2 ? 'A client read the old value after the write had succeeded.' : 'Both readers saw the new value at once.'}}"
  saw: "delay {{far}}: {{requests.get > 2 ? 'one reader still saw the old value' : 'both readers saw the new value'}}"
  try: {far: 0s}
