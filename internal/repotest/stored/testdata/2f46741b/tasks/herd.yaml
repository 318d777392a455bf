title: Wake the herd
goal: Wake three waiters with one release, and see how many get the lock.
tags: [zkCli, herd effect, watch]
text: c1 holds /lock. Three more clients want it, and each will try to take it as soon as it is notified.
setup: create -e /lock
steps:
  - say: Have three other sessions watch the lock, then let the holder release it.
    name: release
    when: 'op == "delete" && client == creator && count(notified, # != client) >= 3'
    hints:
      - "Set a watch from each of c2, c3 and c4: c2: stat -w /lock"
      - "Then release the lock: delete /lock. If you released it too early, type undo."
  - say: Let one of the waiters take the lock.
    name: winner
    when: op == "create" && error == "" && ephemeral && path == release.path && client in release.notified && client != release.client
    hints:
      - "Any of them may be the fastest: c3: create -e /lock"
  - say: Let a second waiter try.
    name: loser
    when: >-
      op == "create" && error == "NodeExists" && czxid == winner.czxid &&
      client in release.notified && client not in [release.client, winner.client]
    unless: &released op == "delete" && error == "" && czxid == winner.czxid
    hints:
      - "It got the same notification: c2: create -e /lock"
  - say: Let the third waiter try.
    when: >-
      op == "create" && error == "NodeExists" && czxid == winner.czxid &&
      client in release.notified && client not in [release.client, winner.client, loser.client]
    unless: *released
    hints:
      - "It got the same notification: c4: create -e /lock"
conclude: Every waiter woke up, and all but one must wait again. This is the herd effect.
solution: |
  c2: stat -w /lock
  c3: stat -w /lock
  c4: stat -w /lock
  delete /lock
  c3: create -e /lock
  c2: create -e /lock
  c4: create -e /lock
par: 7
