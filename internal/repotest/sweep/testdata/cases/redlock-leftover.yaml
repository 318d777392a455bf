title: A master crashes under the holder
chapter: Mine
goal: See that Redlock survives.
lock: redlock
processes: 2
job: {hold: 2s}
script:
  - start: c1
  - until: c1 holds
  - crash: r1
  - start: c2
  - until: ended
