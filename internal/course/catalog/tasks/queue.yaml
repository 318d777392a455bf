# This task is not listed, because queue-recheck replaces it.
title: Watch your predecessor
goal: Queue three sessions, so that each release wakes only the next in line.
tags: [zkCli, sequential, queue, predecessor, fair lock]
text: >-
  With create -s, the server appends a rising number to the name. If each client creates such a znode, with a path like
  /queue/n- for all, the lowest number holds the lock and the others wait. ls /queue lists them, and Tab completes a path.
setup: create /queue
steps:
  - say: Have three sessions each create an ephemeral sequential znode under one parent.
    name: joined
    when: >-
      op in ["create", "delete"] && error == "" && sequential && blocker == "" && len(queue) >= 3 &&
      queue[0] != queue[1] && queue[1] != queue[2] && queue[0] != queue[2]
    hints:
      - A place in the queue needs a number, and must disappear if its client crashes.
      - "Combine both options, and leave the number to the server: create -e -s /queue/PREFIX"
      - "Type create -e -s /queue/n- and repeat it with c2: and with c3: before it."
    mistakes:
      - when: op == "delete" && error == "" && sequential && ephemeral && client == creator && client not in queue
        say: "{{client}} left the queue under {{parent}}, and the task needs one holder and two waiters in a queue at once."
        advice: true
  - say: Let each waiter watch only its predecessor, the znode just before its own. Then have the holder release the lock.
    name: release
    when: &handover >-
      op == "delete" && parent == joined.parent && ephemeral && sequential && ahead == 0 && client == creator &&
      blocker == "" && len(notified) == 1 && queue[0] in watchers && queue[0] != client
    unless: op == "delete" && error == "" && parent == joined.parent && len(queue) < 3
    hints:
      - A waiter's turn can come only when the znode just before its own is gone, so it needs no other news.
      - Each waiter runs stat -w on that znode's full name. Then the holder runs delete on its own.
      - "Type c2: stat -w /queue/n-0000000000, then c3: stat -w /queue/n-0000000001, then delete /queue/n-0000000000"
  - say: Have the new holder release the lock, and wake only the next waiter.
    when: *handover
    unless: op == "delete" && error == "" && parent == joined.parent && len(queue) < 2
    hints:
      - The lock passes on as before, provided that the last waiter is watching its predecessor.
      - The new holder runs delete on its own znode, in its own session.
      - "If c3 has no watch, type c3: stat -w /queue/n-0000000001. Then type c2: delete /queue/n-0000000001"
mistakes: [queue, basics]
conclude: >-
  Each release woke one client, in order of arrival. A real lock also lists the queue after each notification, as in the
  task queue-recheck.
solution: |
  create -e -s /queue/n-
  c2: create -e -s /queue/n-
  c3: create -e -s /queue/n-
  c2: stat -w /queue/n-0000000000
  c3: stat -w /queue/n-0000000001
  delete /queue/n-0000000000
  c2: delete /queue/n-0000000001
par: 7
