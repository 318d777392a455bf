title: Leader election
chapter: Beyond locks
goal: See how clients elect a leader, and why two can think they are the leader.
tags: [leader election, two leaders, session expiry, pause, leader]
questions:
  - How do I elect a leader among my processes?
  - Why are there two leaders at the same time?
  - Can leader election end in split brain?
source:
  - https://zookeeper.apache.org/doc/current/recipes.html#sc_leaderElection
  - https://github.com/python-zk/kazoo/blob/2.8.0/docs/basic_usage.rst
text: |
  Three clients can run a job, but only one should run it at a time. They use a lock that is never
  released voluntarily: **the holder is the leader**. The leader writes its name to the znode
  `elected` so that the others can find it. This is the application's leader. The servers of an
  ensemble elect a leader of their own, which is unrelated (see the lesson `leader-failover`).

  c1 is elected, then pauses until its session expires. c2 takes over. When c1 resumes, it still
  thinks it is the leader.

  Nothing stops c1 from writing to a database or a disk. It may even write **to ZooKeeper**, because
  a library such as kazoo replaces the expired session with a new one. Whatever the leader writes
  needs fencing, as in the lesson `gc-pause`.
world:
  tree: {/lock/elected: nobody}
processes:
  c1: [acquire, run: announce, hold, release]
  c2: [acquire, run: announce, hold, release]
  c3: [acquire, run: announce, hold, release]
lock: |
  """The lock holder is the leader and publishes its name."""
  load("queue.star", "acquire", "release")

  def announce(my):
      set("elected", my.name)
script:
  - start: c1
  - until: settled
  - start: c2
  - until: settled
  - start: c3
  - until: settled
  - say: c1 is first in the queue, so it is the leader of the application. It writes its name to the znode “elected”, so that others can find it. This has nothing to do with the leader that ZooKeeper's servers elect.
    when: holders == ['c1'] and c2.waits
  - pause: c1
  - predict:
      ask: If c1 stays paused past its session timeout, how many clients will think they are the leader?
      choices: ["1", "2", "3"]
      answer: = max_holders
      because: c2 is elected when c1's session expires, but a paused client cannot find that out.
    when: holders == ['c1']
    finally: c1.expired_ms >= 0 and c2.acquired_ms >= 0
  - until: c2 holds
  - until: settled
  - conclude: A leader election cannot stop the old leader. When c1 resumes, it will act as a second leader until it notices, so its writes need fencing.
    when: c1.holds and c2.holds
    end: true
  - resume: c1
  - until: ended
expect:
  - session.expired == 1
  - max_holders == 2
card:
  term: Leader election
  means: Clients choose one of their group to lead until it fails. The leader is the client that holds the lock, not the server that leads ZooKeeper's ensemble.
  saw: "clients that thought they were the leader at once: {{max_holders}}"
