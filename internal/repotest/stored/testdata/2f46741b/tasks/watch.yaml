title: A one-time watch
goal: Show that a watch reports only the first of two changes.
tags: [zkCli, watch, notification]
text: >-
  Instead of polling, a client can leave a watch when it reads a znode. The server then notifies it of the next change.
setup: create /config v1
steps:
  - say: Read a znode such as /config, and leave a watch on it.
    name: read
    when: watch
    hints:
      - "get, stat and ls all take the option -w: c2: get -w /config"
  - say: Change the znode, so that the watcher is notified.
    when: >-
      read.client in notified &&
      (path == read.path && (read.op != "get_children" || op == "delete") || read.op == "get_children" && parent == read.path)
    unless: &gone client == read.client && op in ["crash", "close", "expire", "remove_watches"]
    hints:
      - "A watch from get or stat reports a change of data: set /config v2"
      - "A watch from ls reports a change of children: create /config/a"
  - say: Change it again, without setting a new watch.
    when: >-
      op in ["create", "set", "delete"] && error == "" && read.client not in notified &&
      (path == read.path && (read.op != "get_children" || op == "delete") || read.op == "get_children" && parent == read.path && op != "set")
    unless: *gone
    hints:
      - "Make the same kind of change as before: set /config v3"
conclude: The watcher missed the second change. After each notification, a client must read again and set a new watch.
solution: |
  c2: get -w /config
  set /config v2
  set /config v3
par: 3
