# The finale with one more acquire after the failover.
title: Five faults
chapter: Your own lock
goal: See a lock survive the faults of the course, in the simulator and on real servers.
tags: [fencing token, lost reply, timeout, failover]
questions:
  - Does my lock survive faults on real servers?
source: https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
text: |
  One lock meets five faults in turn, on three servers. Its holders pay into an account that starts
  at 100: c1 pays 50 each time, and the others pay 20. The run stops if the lock blocks.

  This is a demonstration and not a grade, because it tries each fault at only one moment.
world: {servers: 3}
lock: queue-hardened-czxid.star  # the test replaces it
processes:  # each line of a job ends where the client waits for its next part
  c1: [wait,
       acquire, read, hold, write, release, wait,
       try: [acquire, read, hold, write, release]]  # the account may reject this write
  c2: [acquire, read, hold, write, release, wait,
       {try: [acquire], else: [acquire]}, read, hold, write, release, wait,  # a lock may fail after a lost connection
       try: [acquire: {within: 3s}, release], wait,
       acquire, read, hold, write, release, wait,
       acquire, hold, release]
  c3: [acquire, read, hold, write, release, wait,
       acquire, read, hold, write, release, wait,
       {try: [acquire], else: [acquire]}, read, write, release, acquire, read, write, release]
script:
  - part: A holder crashes
  - say: Fault injection tests a lock by causing each failure on purpose.
  - start: c1
  - until: settled
  - go on: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - crash: c1
  - until: c2 holds
  - release: c2
  - until: c2 idle
  - restart: c1  # its job starts again
  - until: settled

  - part: The reply to create is lost
  - drop reply: {node: c2, operation: create}
  - go on: c2
  - until: c2 disconnected
  - until: c2 holds
  - start: c3
  - until: c3 waits
  - release: c2
  - until: c3 holds
  - release: c3
  - until: everybody idle

  - part: A waiter gives up
  - go on: c1
  - until: c1 holds
  - go on: c2
  - until: c2 waits
  - go on: c3
  - until: c2 idle
  - until: settled
  - release: c1
  - until: c3 holds
  - release: c3
  - until: everybody idle

  - part: A partitioned holder writes late
  - go on: c1
  - until: c1 holds
  - go on: c2
  - until: c2 waits
  - until: settled
  - cut: c1
  - until: c2 holds
  - release: c2
  - until: c2 idle
  - predict:
      ask: c1 has lost the lock, and is about to write. How many writes will the account reject?
      choices: [0, 1]
      answer: = writes.refused
      because: The account rejects a write only if its fencing token is lower than one that it has seen.
  - release: c1
  - wait: 500ms
  - heal: c1
  - until: c1 done

  - part: The leader is killed
  - go on: c2
  - until: c2 holds
  - go on: c3
  - until: c3 waits
  - until: settled
  - crash: leader
  - until: c2 disconnected
  - release: c2
  - until: c3 done
expect:
  - account.lost == 0
card:
  term: Fault injection
  means: Causing a failure on purpose, to see whether a system survives it.
  saw: "balance {{account.holds}}, amount lost {{account.lost}}"
