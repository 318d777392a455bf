# Mistakes with a lock that is one ephemeral znode.
- when: op == "delete" && error == "" && ephemeral && client != creator && creator not in silent
  say: >-
    {{client}} deleted {{path}}, but {{creator}} created it and still thinks that it holds the lock. Only the holder
    releases. Type undo.
- when: op == "delete" && error == "" && ephemeral && client != creator
  say: >-
    {{client}} deleted {{creator}}'s {{path}}, but a client cannot tell a dead holder from a slow one, so it must wait for
    the session to expire. Type undo.
- when: op == "create" && error == "" && sequential
  say: >-
    With -s, {{client}} got a name of its own, {{path}}, which excludes nobody. For this lock, everyone creates the same
    path, without -s.
- when: op == "create" && error == "" && !ephemeral && path == "/lock"
  say: "{{client}} created {{path}} without -e, so as a lock it would stay held forever if {{client}} crashed."
- when: op == "create" && error == "" && !ephemeral
  say: >-
    {{client}} created {{path}} without -e. That suits a parent, but a lock would stay held forever if {{client}} crashed.
  advice: true
- when: error == "NodeExists" && !ephemeral && creator != ""
  say: >-
    {{path}} already exists and is not ephemeral, because {{creator}} created it without -e, so it would outlive a crashed
    holder.
  advice: true
- when: error == "NodeExists" && ephemeral && creator in silent
  say: >-
    {{path}} still exists, because the server ends {{creator}}'s session only after 6s to 8s of silence. Let time pass with sleep.
  advice: true
- when: error == "NodeExists" && client == creator
  say: "{{client}} already holds {{path}}, so it competed only with itself. A waiter needs a session of its own."
- when: error == "NodeExists" && ephemeral
  say: "{{client}} cannot take {{path}}, because {{creator}} holds it until it deletes the znode or its session ends."
  advice: true
- when: 'op == "set" && error == "" && ephemeral && any(watchers, # != client)'
  say: >-
    {{client}}'s write woke every watcher of {{path}}, but {{creator}} still holds it. A release deletes the znode, and a
    one-time watch is now used up.
- when: op == "set" && error == "" && ephemeral
  say: >-
    {{client}} only changed the data of {{path}}, which {{creator}} still holds. The lock is taken with create and released
    with delete.
  advice: true
- when: watch && ephemeral && client == creator
  say: "{{client}} is watching its own lock, {{path}}, which notifies no waiter. Each waiter sets its watch in its own session."
  advice: true
- when: op in ["get", "exists"] && !watch && ephemeral && client != creator && client not in watching
  say: "{{client}} only read {{path}}, which is not an attempt to take the lock and leaves no watch."
  advice: true
