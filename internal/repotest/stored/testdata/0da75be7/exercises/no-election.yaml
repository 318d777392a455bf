title: A token under an election
lock: low-bits.star
processes: 2
job: {writes: true, hold: 1s}
script:
  - start: c1
  - start: c2
  - until: ended
mend:
  ask: Give each holder a higher token.
  hints: [Use the whole zxid.]
  combined: {election: false}
  properties:
    - fencing
