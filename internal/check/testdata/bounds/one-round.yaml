title: A lock that can be used only once
chapter: Bounds
goal: Check one round only.
lock: oneshot.star
processes: 2
job: {rounds: 1, hold: 1s}
script:
  - start: all
