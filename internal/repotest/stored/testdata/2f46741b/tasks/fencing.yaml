title: Fence a stale holder
goal: c1 loses its lock without noticing. Make sure that its late write to /data is refused.
tags: [zkCli, fencing token, stale holder, session expiry]
text: >-
  /data stands for the storage that the lock protects. Each new holder first writes it, and uses the resulting version
  as its fencing token in set -v. c1 holds /lock, and its token is 1.
setup: |
  create /data empty
  create -e /lock
  set /data c1
steps:
  - say: Make c1's session expire while it holds the lock.
    name: lost
    when: op == "expire" && client == "c1" && "/lock" in owned
    hints:
      - "A long garbage collection stops the heartbeats: pause c1"
      - "Wait for the session timeout: sleep 10s"
  - say: Let another session take the lock.
    name: holder
    when: op == "create" && error == "" && ephemeral && path == "/lock" && client != lost.client
    hints:
      - "The server has deleted c1's znode: c2: create -e /lock"
  - say: Have the new holder write /data, which makes c1's token stale.
    name: fence
    when: op == "set" && error == "" && path == "/data" && client == holder.client
    unless: op == "delete" && error == "" && czxid == holder.czxid
    hints:
      - "Any write raises the version: c2: set /data c2"
  - say: Bring c1 back, and have it write /data with its old token.
    when: op == "set" && error == "BadVersion" && czxid == fence.czxid && client == lost.client && expected >= 1 && expected < fence.version
    unless: op == "set" && error == "" && czxid == fence.czxid && client == lost.client
    hints:
      - "Type resume c1, and then connect. Like many programs, c1 opens a new session and carries on."
      - "Without -v, the stale write would succeed: set -v 1 /data late"
conclude: The lock could not stop c1, but the storage did, because it checked the token.
solution: |
  pause c1
  sleep 10s
  c2: create -e /lock
  c2: set /data c2
  resume c1
  connect
  set -v 1 /data late
par: 7
