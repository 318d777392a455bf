lock: queue
processes:
  ann: [acquire, hold, release]
  bob: [{try: [acquire, release], else: [acquire, release]}]
  kim: [acquire, release]
  zoe: [acquire, release]
script:
  - start: ann
  - until: ann holds
  - start: [bob, kim, zoe]
  - until: settled
  - give up: [bob, kim]
  - until: settled
  - release: ann
  - until: settled
expect:
  - acquired == ["ann", "zoe", "bob"]
card:
  term: Giving up
  means: A waiter leaves the queue.
  saw: "sessions expired: {{session.expired}}"
  result: "Sessions that expired: {{session.expired}}."
