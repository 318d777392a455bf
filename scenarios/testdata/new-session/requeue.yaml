# c2 tries again after its expiry, queues in a new session (as on kazoo, Curator and go-zookeeper) and acquires.
world: {new_session: true}
lock: queue-marked
processes:
  c1: [acquire, hold, release]
  c2:
    - repeat: 3
      do:
        - try: [acquire, hold: 1s, release]
          else: [wait: 2s]
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - expire: c2
  - until: c2 expired
  - release: c1
  - wait: 20s
expect:
  - '"c2" in acquired'
