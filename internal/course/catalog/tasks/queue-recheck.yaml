title: Watch your predecessor
goal: Queue three sessions, so that each release wakes only the next in line.
tags: [zkCli, sequential, queue, predecessor, fair lock]
text: >-
  With create -s, the server appends a rising number to the name. If each client creates such a znode, with a path like
  /queue/n- for all, the lowest number holds the lock and the others wait. ls /queue lists them, and Tab completes a path.
setup: create /queue
lock: /queue/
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
  - say: >-
      A notification says only that one znode has changed or is gone. Have the woken waiter list the queue again, to check
      that it is first.
    when: op == "get_children" && error == "" && path == joined.parent && client == release.queue[0]
    unless: op == "delete" && error == "" && parent == joined.parent && (creator == release.queue[0] || len(queue) < 2)
    hints:
      - The predecessor may have left without ever holding the lock, so a waiter must see who is first now.
      - The woken waiter runs ls on the parent.
      - "Type c2: ls /queue"
    mistakes:
      - when: >-
          op == "delete" && error == "" && !automatic && ahead == 0 && parent == joined.parent && client == creator &&
          client == release.queue[0]
        say: >-
          {{client}} acted as the holder without listing the queue, but a notification alone does not prove that nobody is
          ahead. Type undo.
      - when: op == "delete" && automatic && parent == joined.parent && creator == release.queue[0]
        say: "{{creator}}'s session ended before it listed the queue, so the woken waiter is gone. Type undo."
      - when: op == "get_children" && error == "" && !watch && path == joined.parent
        say: "{{client}} listed the queue, but {{release.queue[0]}} is the one that was woken and must check its place."
        advice: true
      - when: op in ["get", "exists", "get_children"] && !watch && client == release.queue[0]
        say: Reading {{path}} does not tell {{client}} who is first. Only the list of children, from ls {{joined.parent}}, does.
        advice: true
  - say: Have the new holder release the lock, and wake only the next waiter.
    when: *handover
    unless: op == "delete" && error == "" && parent == joined.parent && len(queue) < 2
    hints:
      - The lock passes on as before, provided that the last waiter is watching its predecessor.
      - The new holder runs delete on its own znode, in its own session.
      - "If c3 has no watch, type c3: stat -w /queue/n-0000000001. Then type c2: delete /queue/n-0000000001"
mistakes: [queue, basics]
conclude: >-
  Each release woke one client, in order of arrival. Join, list, watch the predecessor and list again: this is the core of
  ZooKeeper's lock recipe.
solution: |
  create -e -s /queue/n-
  c2: create -e -s /queue/n-
  c3: create -e -s /queue/n-
  c2: ls /queue
  c2: stat -w /queue/n-0000000000
  c3: ls /queue
  c3: stat -w /queue/n-0000000001
  delete /queue/n-0000000000
  c2: ls /queue
  c2: delete /queue/n-0000000001
par: 8
