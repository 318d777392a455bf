title: A lock in one znode
goal: Pass a lock from one session to another, without polling.
tags: [zkCli, lock, ephemeral, watch, NodeExists]
text: >-
  Only one client can create a given path, so whoever creates /lock holds the lock. The znode should disappear if its
  holder crashes.
steps:
  - say: Take the lock by creating an ephemeral znode.
    name: held
    when: op == "create" && error == "" && ephemeral
    hints:
      - "Without -e, a crash would leave the lock held forever: create -e /lock"
  - say: Have another session try to take it, and fail.
    name: waiter
    when: op == "create" && error == "NodeExists" && czxid == held.czxid && client != held.client
    unless: &released op == "delete" && error == "" && czxid == held.czxid
    hints:
      - "Use the same path: c2: create -e /lock"
  - say: Let the waiter watch the znode, then have the holder release it.
    when: op == "delete" && czxid == held.czxid && client == held.client && waiter.client in notified
    unless: *released
    hints:
      - "First set the watch: c2: stat -w /lock"
      - "Only the holder may release the lock: delete /lock"
  - say: Have the waiter take the lock.
    when: op == "create" && error == "" && ephemeral && path == held.path && client == waiter.client
    hints:
      - "A notification does not grant the lock. Try again: c2: create -e /lock"
conclude: This is a correct lock. The next task shows what it costs when many clients wait.
solution: |
  create -e /lock
  c2: create -e /lock
  c2: stat -w /lock
  delete /lock
  c2: create -e /lock
par: 5
