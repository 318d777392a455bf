title: Three locks and an expiry
chapter: Mine
goal: See what happens.
lock: queue
locks: [a, b, c]
processes:
  p: [acquire: a, wait: 1s, acquire: b, hold: 1s, release: b, release: a]
  q: [acquire: b, wait: 1s, acquire: c, hold: 1s, release: c, release: b]
  r: [acquire: c, wait: 1s, acquire: a, hold: 1s, release: a, release: c]
script:
  - start: all
  - wait: 5s
  - expire: q
  - until: ended
