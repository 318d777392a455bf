title: A lock in one znode
goal: Pass a lock from one session to another, without polling.
tags: [zkCli, lock, ephemeral, watch, NodeExists]
text: >-
  Only one client can create a given path, so whoever creates /lock holds the lock, until it releases it with delete PATH.
  The znode should disappear if its holder crashes (-e). stat -w PATH checks that a znode exists, and watches it.
lock: /lock
steps:
  - say: Take the lock by creating an ephemeral znode.
    name: held
    when: op == "create" && error == "" && ephemeral && !sequential
    hints:
      - The lock must not outlive its holder, so tie the znode to the session.
      - "An ephemeral znode takes an option: create -e PATH"
      - Type create -e /lock
  - say: Have another session try to take it, and fail.
    name: waiter
    when: op == "create" && error == "NodeExists" && czxid == held.czxid && client != held.client
    unless: &released op == "delete" && error == "" && czxid == held.czxid
    hints:
      - Every client takes the lock in the same way, and the server lets only one succeed.
      - "Repeat the holder's command in another session: c2: COMMAND"
      - "Type c2: create -e /lock"
    mistakes:
      - when: op == "delete" && error == "" && czxid == held.czxid && client == creator
        say: >-
          {{path}} was deleted before another session had tried to take it, so there is no waiter to pass it to. Type undo.
      - when: watch && czxid == held.czxid && client != creator
        say: "{{client}} watches {{path}}, but it has not tried to take the lock yet, which it does with create."
        advice: true
  - say: >-
      Let the waiter watch the znode, then have the holder release it. For now, ignore what stat prints (cZxid and so on): it
      records when the znode changed and which session owns it.
    when: op == "delete" && czxid == held.czxid && client == held.client && waiter.client in notified
    unless: *released
    hints:
      - A failed create leaves no watch, so the waiter must ask to be notified before the release.
      - The waiter runs stat -w PATH, and then the holder runs delete PATH.
      - "Type c2: stat -w /lock and then delete /lock"
    mistakes:
      - when: op == "delete" && error == "" && czxid == held.czxid && client == creator
        say: >-
          {{path}} is free, but {{waiter.client}} had no watch on it at that moment, so it could find out only by polling.
          Type undo, and set the watch first.
      - when: error == "NodeExists" && czxid == held.czxid && client == waiter.client && client not in watching
        say: "{{client}} tried again while {{creator}} still holds {{path}}, which is polling. A watch would tell it when to try."
      - when: op in ["get", "exists"] && !watch && czxid == held.czxid && client == waiter.client && client not in watching
        say: "{{client}} read {{path}} without -w, so it will not be notified when {{creator}} releases."
        advice: true
      - when: watch && path != held.path && (op != "get_children" || path != held.parent)
        say: "{{client}}'s watch on {{path}} will not report the release of {{held.path}}."
        advice: true
      - when: watch && czxid == held.czxid && client not in [held.client, waiter.client] && waiter.client not in watching
        say: This watch notifies only {{client}}, but the session that is waiting for {{path}} is {{waiter.client}}.
        advice: true
      - when: op in ["crash", "close", "expire"] && client == waiter.client
        say: >-
          {{client}} is the waiter, so stopping it releases nothing, and {{held.client}} still holds {{held.path}}. Type
          undo.
  - say: Have the waiter take the lock.
    when: op == "create" && error == "" && ephemeral && path == held.path && client == waiter.client
    unless: op == "delete" && error == "" && ephemeral && path == held.path && client != creator
    hints:
      - A notification does not grant the lock. It only says that trying again is worthwhile.
      - The waiter repeats the create that failed.
      - "Type c2: create -e /lock"
    mistakes:
      - when: op == "create" && error == "" && ephemeral && path == held.path
        say: >-
          {{client}} took {{path}}, so the waiter, {{waiter.client}}, still does not have it. A notification reserves
          nothing. Type undo.
      - when: error == "NoNode" && path == held.path
        say: "{{path}} is gone, and the notification did not give {{waiter.client}} the lock. It must create the znode itself."
        advice: true
mistakes:
  - when: op == "create" && error == "" && ephemeral && !sequential && path != held.path
    say: >-
      {{client}} created {{path}}, which is a different lock from {{held.path}}. Clients exclude each other only on the same
      path.
  - lock
  - basics
conclude: The waiter was notified of the release, and then took the lock. One ephemeral znode and a watch make a simple lock.
solution: |
  create -e /lock
  c2: create -e /lock
  c2: stat -w /lock
  delete /lock
  c2: create -e /lock
par: 5
