title: Waiter renews
chapter: Mine
goal: Try my lock.
lock: waiter-renews.star
processes: 2
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - wait: 500ms
  - crash: c1
  - until: ended
