name: my first test
clients: 3
timeout: 2s
steps:
  - start: c1
  - sleep: 1
  - kill: c1
  - unlock c2
assert:
  - max_holders: 1
