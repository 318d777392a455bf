# Mistakes with a queue of ephemeral sequential znodes under /queue.
- when: op == "create" && error == "" && parent == "/" && (sequential || ephemeral) && len(queue) <= 1
  say: >-
    {{client}} created {{path}} under {{parent}}, so it is not in the queue. A path such as /queue/n- puts it under /queue.
- when: op == "create" && error == "" && sequential && !ephemeral
  say: "{{client}} created {{path}} without -e, so it would block the queue forever if {{client}} crashed. Type undo."
- when: op == "create" && error == "" && !sequential && (ephemeral || parent == "/queue")
  say: "{{client}} created {{path}} without -s, so the server gave it no number and it has no place in the queue. Type undo."
- when: error == "NodeExists" && parent == "/queue"
  say: "{{client}} asked for {{path}}, which is taken. With -s, the server gives each client a name of its own."
- when: 'op == "create" && error == "" && count(queue, # == client) > 1'
  say: >-
    {{client}} was already in the queue, so with {{path}} it waits behind itself. Each place needs a session of its own.
    Type undo.
- when: op == "delete" && error == "" && sequential && ephemeral && client != creator
  say: >-
    {{client}} deleted {{path}}, but it belongs to {{creator}}, which does not know that it lost its place. A client deletes
    only its own znode. Type undo.
- when: blocker != "" && sequential && error == ""
  say: >-
    {{blocker}} has the lowest number, so it holds the lock, and without -e it stays until someone deletes it. Delete it
    first.
- when: op == "delete" && error == "" && client in queue && (ahead > 0 || queue[0] == client) # it removes a spare znode
- when: op == "delete" && error == "" && sequential && ephemeral && ahead > 0
  say: >-
    {{path}} was not first, so its deletion only took {{client}} out of the queue, and {{queue[0]}} still holds the lock.
    Type undo.
- when: op == "delete" && error == "" && sequential && client in notified
  say: >-
    {{client}}'s release also woke {{client}} itself, because it watched more than its predecessor. Type undo until that
    watch is gone.
- when: op == "delete" && error == "" && sequential && len(notified) > 1
  say: >-
    {{client}}'s release woke {{len(notified)}} clients, but only one can take the lock. That is the herd again, so each
    waiter must watch only its predecessor.
- when: op == "delete" && error == "" && sequential && ephemeral && queue[0] not in notified && queue[0] in silent
  say: "{{queue[0]}} is next, but it has stopped, so it does not learn that the lock is free. Type undo."
- when: op == "delete" && error == "" && sequential && ephemeral && queue[0] not in notified
  say: >-
    {{queue[0]}} is next, but it was not watching {{path}}, so it does not learn that the lock is free. Type undo, and set
    that watch first.
- when: op == "delete" && error == "" && sequential && ephemeral && queue[0] not in watchers
  say: "{{queue[0]}} was woken by a watch on all of {{parent}}. If every waiter did that, each release would wake them all."
- when: (watch && op == "get_children" || op == "add_watch") && path == "/queue"
  say: >-
    {{client}} watches all of /queue, so any arrival or release wakes it, which is the herd again. Watch only the
    predecessor's znode.
- when: watch && error == "" && !sequential
  say: "{{client}} watches {{path}}, which is not a numbered znode of the queue. Watch the predecessor's znode."
- when: watch && sequential && ephemeral && client == creator
  say: >-
    {{client}} watches its own znode, {{path}}, so nobody else's release will wake it. A waiter watches the znode just
    before its own.
- when: watch && sequential && ephemeral && place < 0
  say: >-
    {{client}} watches {{path}}, but has no place in the queue, so its turn will never come. A client joins first and then
    watches.
- when: watch && sequential && ephemeral && ahead > place
  say: "{{client}} watches {{creator}}'s znode, which is behind its own. Only the release of a znode ahead can give it the lock."
- when: watch && sequential && ephemeral && path != predecessor
  say: >-
    {{client}} watches {{creator}}'s znode, but its predecessor is {{predecessor}}, so it will wake before its turn, as in
    the herd. Type undo.
- when: op in ["get", "exists"] && !watch && path == predecessor && client not in watching
  say: "{{client}} read {{path}} without -w, so it will not be notified when {{creator}} releases."
  advice: true
- when: op == "set" && error == "" && sequential && ephemeral
  say: "{{client}} only changed the data of {{path}}, so {{creator}} keeps its place. A release deletes the znode."
  advice: true
- when: op == "delete" && error == "" && path == "/queue"
  say: "{{client}} deleted /queue, so nobody can join a queue under it. Type undo."
  advice: true
- when: op == "create" && error == "" && sequential && parent != "/queue" && len(queue) == 1
  say: "{{path}} is under {{parent}} and not /queue. Clients wait for each other only under the same parent."
  advice: true
