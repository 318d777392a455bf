title: Watch your predecessor
goal: Queue three sessions, so that each release wakes only the next in line.
tags: [zkCli, sequential, queue, predecessor, fair lock]
text: >-
  With create -s, the server appends a rising number to the name. If each client creates such a znode under /queue, the
  lowest number holds the lock and the others form a queue.
setup: create /queue
steps:
  - say: Have three sessions each create an ephemeral sequential znode under one parent.
    name: joined
    when: >-
      op == "create" && error == "" && ephemeral && sequential && len(queue) >= 3 &&
      queue[0] != queue[1] && queue[1] != queue[2] && queue[0] != queue[2]
    hints:
      - "Combine both options: create -e -s /queue/n-"
      - "Repeat that command with c2: and with c3: before it."
  - say: Let each waiter watch only its predecessor, then have the holder release the lock.
    name: release
    when: &handover >-
      op == "delete" && parent == joined.parent && ephemeral && sequential && ahead == 0 && client == creator &&
      len(notified) == 1 && queue[0] in watchers && queue[0] != client
    unless: op == "delete" && error == "" && parent == joined.parent && len(queue) < 3
    hints:
      - "ls /queue shows the order, and Tab completes a path: c2: stat -w /queue/n-0000000000"
      - "c3 watches c2's znode, not the holder's: c3: stat -w /queue/n-0000000001"
      - "The holder deletes its own znode: delete /queue/n-0000000000"
  - say: Have the new holder release the lock, and wake only the next waiter.
    when: *handover
    unless: op == "delete" && error == "" && parent == joined.parent && len(queue) < 2
    hints:
      - "c3 must be watching c2's znode: c3: stat -w /queue/n-0000000001"
      - "The holder deletes its own znode: c2: delete /queue/n-0000000001"
conclude: Each release woke one client, in order of arrival. This is ZooKeeper's standard lock recipe.
solution: |
  create -e -s /queue/n-
  c2: create -e -s /queue/n-
  c3: create -e -s /queue/n-
  c2: stat -w /queue/n-0000000000
  c3: stat -w /queue/n-0000000001
  delete /queue/n-0000000000
  c2: delete /queue/n-0000000001
par: 7
