title: A one-time watch
goal: Show that a standard watch reports only the first of two changes.
tags: [zkCli, watch, notification]
text: >-
  Instead of reading a znode again and again, a client can leave a watch on it with the option -w of get. The server then
  notifies it of the next change. set PATH DATA changes a znode's data.
setup: create /config v1
steps:
  - say: Read a znode such as /config, and leave a watch on it.
    name: read
    when: watch
    hints:
      - A watch is not a command of its own. It is set by a read.
      - "Put the option before the path: get -w PATH"
      - "Type c2: get -w /config"
    mistakes:
      - when: op in ["get", "exists", "get_children"] && error == "" && path != "/"
        say: "{{client}} read {{path}} without -w, so it left no watch and will not hear of a change."
        advice: true
      - when: op == "add_watch" && error == ""
        say: >-
          addWatch gave {{client}} a persistent watch, which keeps firing. This task is about the one-time watch of
          -w. Type undo.
      - when: op in ["set", "delete"] && error == "" && len(notified) == 0
        say: "{{client}} changed {{path}} before anyone watched it, so nobody was notified. A watch reports only later changes."
        advice: true
  - say: Change the znode, so that the watcher is notified.
    when: >-
      read.client in notified &&
      (path == read.path && (read.op != "get_children" || op == "delete") || read.op == "get_children" && parent == read.path)
    unless: &gone client == read.client && op in ["crash", "close", "expire", "remove_watches"]
    hints:
      - A watch from get reports a change of the znode's data, whoever makes it.
      - Write new data with set PATH DATA. A watch from ls needs a new child instead.
      - Type set /config v2
  - say: Change it again, without setting a new watch.
    when: >-
      op in ["create", "set", "delete"] && error == "" && read.client not in notified &&
      (path == read.path && (read.op != "get_children" || op == "delete") || read.op == "get_children" && parent == read.path && op != "set")
    unless: *gone
    hints:
      - The notification used up the watch. See what the watcher hears now.
      - Make the same kind of change as before, and do not use -w first.
      - Type set /config v3
    mistakes:
      - when: >-
          client == read.client && path == read.path && (op == "add_watch" || watch && (op == "get_children") == (read.op ==
          "get_children"))
        say: >-
          {{client}} set a new watch on {{path}}, which hides what this task shows: that the first watch is used up. Type
          undo.
      - when: read.client in notified
        say: "{{read.client}} was notified of this change too, because it had set another watch."
mistakes:
  - when: op == "set" && error == "" && read.op == "get_children"
    say: >-
      {{read.client}} set its watch with ls, which reports changes to the list of children of {{read.path}}, not to data. A
      watch on data takes get -w.
  - when: op in ["create", "set", "delete"] && error == "" && read.op != "get_children" && parent == read.path
    say: "{{read.client}} set its watch on {{read.path}} itself, which does not cover a child such as {{path}}."
    advice: true
  - when: op in ["create", "set", "delete"] && error == "" && path != read.path && parent != read.path
    say: "{{client}} changed {{path}}, but {{read.client}} set its watch on {{read.path}}."
    advice: true
  - when: client == read.client && op in ["crash", "close", "expire", "remove_watches"] && error == ""
    say: >-
      {{client}} can no longer be notified of anything that it watched, so its silence would show nothing about watches.
      Type undo.
  - when: error == "NodeExists" && path == read.path && read.op != "get_children"
    say: "{{path}} already exists, so {{client}}'s create changed nothing and notified nobody. Changing its data takes set."
  - when: op in ["get", "exists"] && error == "" && path == read.path
    say: "{{client}} only read {{path}}, and a read is not a change, so it notifies nobody."
    advice: true
  - basics
conclude: The watcher missed the last change. A watch from -w fires once, so the client must read again and set a new one.
solution: |
  c2: get -w /config
  set /config v2
  set /config v3
par: 3
