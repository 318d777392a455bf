title: Waiting through a long hold
chapter: Waiting for a lock
goal: See what a waiter sends while another client holds the lock.
text: |
  c1 holds the lock for 10 seconds while c2 waits. With the queue lock, c2 sets a watch and sends
  no further request until it is notified. With the polling lock, it tries again every 200 ms, and finds
  out about the release only at its next attempt. Both clients send heartbeats with either lock.
params:
  lock: {default: queue, oneof: [queue, polling], about: lock recipe}
processes:
  c1: [acquire, {hold: 10s}, release]
  c2: [acquire, release]
lock: = lock
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: ended
expect:
  - acquired == ["c1", "c2"]
  - max_holders == 1
