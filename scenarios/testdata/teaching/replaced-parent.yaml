# docs/scenarios.md: the task "replace" restarts the sequence numbers of an empty znode, and fails on one with children.
title: An operator replaces the parent
chapter: Tests
goal: The token of c2 is lower than the last one of c1.
lock: queue-short-fenced.star
processes:
  c1: [acquire, read, write, release, acquire, hold, read, write, release]
  early: [replace: /lock]
  operator: [replace: /lock]
  c2: [acquire, read, write, release]
script:
  - start: c1
  - wait: 1s
  - start: early
  - until: early failed
  - release: c1
  - until: c1 done
  - start: operator
  - until: operator done
  - start: c2
  - until: ended
expect:
  - acquired == ["c1", "c1", "c2"]
  - writes.accepted == 2
  - c2.phase == "failed"
