title: A close behind a request
chapter: Tests
goal: A client closes its session while a partition holds its delete.
lock: queue
processes: 2
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - cut: c1
  - release: c1
  - wait: 200ms
  - close: c1
  - wait: 200ms
  - heal: c1
  - until: c2 holds
  - wait: 200ms
  - release: c2
expect:
  - acquired == ["c1", "c2"]
