title: Stale list
chapter: Mine
goal: Try my lock.
lock: stale-list.star
processes: 3
job: {hold: 1s}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - start: c3
  - until: settled
  - until: ended
