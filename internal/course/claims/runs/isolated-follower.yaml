title: A holder on an isolated follower
chapter: Holder failures
goal: See how a holder can lose the lock before it is disconnected.
text: |
  c1 holds the lock and will stop as soon as it is disconnected. A partition separates its server,
  zk1, from the other two.

  zk1 answers c1's heartbeats until it gives up on the leader. The leader no longer receives them,
  so it expires c1's session, and c2 acquires the lock while c1 is still connected.
processes: 2
world: {servers: 3, timeout: 4s}
lock: queue
job: {step_back: 1ms}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - cut: {node: zk1, from: zk2}
  - cut: {node: zk1, from: zk3}
  - wait: 15s
  - heal: {node: zk1, from: zk2}
  - heal: {node: zk1, from: zk3}
  - release: c2
expect:
  - max_holders == 2
  - c2.acquired_ms < c1.disconnected_ms
