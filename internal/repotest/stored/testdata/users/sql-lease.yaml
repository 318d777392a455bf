title: A library recipe
chapter: Mine
goal: Load a built-in recipe into another table.
world: {lease: 2s}
lock: |
  load("table-lease.star", "acquire", "release")
  service = "database"
  table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends INTEGER)"
processes: 3
job: {hold: 500ms}
script:
  - start: all
  - wait: 100ms
  - crash: c1
  - wait: 10s
