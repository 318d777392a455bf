title: Write twice
goal: Let one session overwrite another's data.
setup: create /a
steps:
  - say: Write a znode.
    name: earlier
    when: op == "set" && error == ""
    hints: [Try set /a 1]
  - say: Write it from another session.
    when: op == "set" && error == "" && path == earlier.path && client != earlier.client
solution: |
  set /a 1
  c2: set /a 2
