title: Wake the herd
goal: Wake three waiters with one release, and see how many get the lock.
tags: [zkCli, herd effect, watch]
text: c1 holds /lock. c2, c3 and c4 want it too. Each watches it with stat -w, and tries create -e as soon as it is notified.
setup: create -e /lock
lock: /lock
steps:
  - say: Have three other sessions watch the lock, then let the holder release it.
    name: release
    when: 'op == "delete" && client == creator && count(notified, # != client) >= 3'
    hints:
      - A watch notifies only the session that set it, so each waiter needs its own before the release.
      - Each waiter runs stat -w PATH, and then the holder runs delete PATH.
      - "Type c2: stat -w /lock, the same for c3 and c4, and then delete /lock"
    mistakes:
      - when: op == "delete" && error == "" && path == "/lock" && client == creator
        say: >-
          {{client}}'s release woke {{count(notified, # != client)}} of the three waiters, because a waiter without a watch
          on /lock is not notified. Type undo.
      - when: error == "NodeExists" && ephemeral && client != creator && client not in watching
        say: >-
          {{client}} cannot take {{path}} while {{creator}} holds it, and a failed create leaves no watch, so nothing will
          wake {{client}} yet.
        advice: true
      - when: watch && path == "/lock" && error == "" && client != creator && client in watching
        say: "{{client}} was already watching /lock, and it is still only one waiter. Use another session."
        advice: true
      - when: op in ["get", "exists"] && !watch && path == "/lock" && error == "" && client != creator && client not in watching
        say: "{{client}} read {{path}} without -w, so it will not be notified when {{creator}} releases."
        advice: true
      - when: watch && path != "/lock" && (op != "get_children" || path != "/")
        say: "{{client}}'s watch on {{path}} will not report the release of /lock."
        advice: true
      - when: op in ["crash", "close", "expire"] && client not in ["c1", "zk"] && len(owned) == 0
        say: "{{client}} has stopped, so no release can wake it. Type undo."
        advice: true
  - say: Let one of the waiters take the lock.
    name: winner
    when: op == "create" && error == "" && ephemeral && path == release.path && client in release.notified && client != release.client
    unless: op == "delete" && error == "" && ephemeral && path == release.path && client != creator
    hints:
      - All three are awake and race for the lock. Any of them may be the fastest.
      - A waiter takes the lock as the holder did, with create -e PATH.
      - "Type c3: create -e /lock"
    mistakes:
      - when: error == "NoNode" && path == release.path
        say: "{{path}} is gone, and the notification gave nobody the lock. A waiter must create the znode itself."
        advice: true
  - say: Let a second waiter try.
    name: loser
    when: >-
      op == "create" && error == "NodeExists" && czxid == winner.czxid &&
      client in release.notified && client not in [release.client, winner.client]
    unless: &released op == "delete" && error == "" && czxid == winner.czxid
    hints:
      - The other waiters got the same notification, and do not know that they have lost the race.
      - Send the same create from another waiter's session.
      - "If c3 has the lock, type c2: create -e /lock"
  - say: Let the third waiter try.
    when: >-
      op == "create" && error == "NodeExists" && czxid == winner.czxid &&
      client in release.notified && client not in [release.client, winner.client, loser.client]
    unless: *released
    hints:
      - One waiter was woken and has not tried yet.
      - Send the same create from that waiter's session.
      - "If that is c4, type c4: create -e /lock"
mistakes:
  - when: op == "create" && error == "" && ephemeral && !sequential && path != "/lock"
    say: "{{client}} created {{path}}, which is a different lock from /lock. Clients exclude each other only on the same path."
  - when: op == "create" && ephemeral && path == release.path && (client == release.client || client not in release.notified)
    say: "{{client}} is not one of the waiters that the release woke, so its attempt is not part of the herd. Type undo."
  - when: error == "NodeExists" && czxid == winner.czxid && client == loser.client
    say: "{{client}} has already tried and failed. One woken waiter has not tried yet."
  - when: op == "delete" && error == "" && czxid == winner.czxid && client == creator
    say: "{{path}} was deleted before all the other waiters had tried, so you do not see their wasted attempts. Type undo."
  - when: watch && czxid == winner.czxid && client == loser.client # it waits again
  - when: watch && czxid == winner.czxid && client in release.notified && client != winner.client
    say: >-
      {{client}} went back to waiting without trying, but a woken waiter does not know that {{creator}} was faster until its
      create fails.
    advice: true
  - lock
  - basics
conclude: One release woke every watcher, and all but one must wait again. This is the herd effect.
solution: |
  c2: stat -w /lock
  c3: stat -w /lock
  c4: stat -w /lock
  delete /lock
  c3: create -e /lock
  c2: create -e /lock
  c4: create -e /lock
par: 7
