title: Deletes lowest
chapter: Mine
goal: Try my lock.
lock: deletes-lowest.star
processes:
  c1: [acquire, hold: 2s, release]
  c2: [acquire, hold: 4s, release]
  c3: [acquire, hold: 1s, release]
  op: [wait: 1s, delete: /lock/n-0000000000]
script:
  - repeat: 4
    do: [start: next, wait: 100ms]
  - until: ended
