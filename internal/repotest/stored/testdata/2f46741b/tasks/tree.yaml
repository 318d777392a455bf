title: Build a tree
goal: Make a znode with two children, and read a child's data from a second session.
tags: [zkCli, znode, create, ls, get]
text: >-
  ZooKeeper stores small values in a tree of znodes, much like files in folders. Every client sees the same tree.
  Try ls / to list the top level, or create /app to add a znode.
steps:
  - say: Create a znode such as /app, and two children under it.
    name: child
    when: op == "create" && error == "" && parent != "/" && siblings >= 1
    hints:
      - "A parent must exist before its children: create /app"
      - "The word after the path is the znode's data: create /app/host db1, then create /app/port 5432"
  - say: Read a child's data from a session that did not create it.
    when: op == "get" && error == "" && parent == child.parent && siblings >= 1 && size > 0 && client != creator
    hints:
      - "Put c2: before a command to run it in a second session."
      - "The child must hold data. If it has none, use set /app/host db1. Then read it: c2: get /app/host"
conclude: Clients that share a tree can coordinate through it.
solution: |
  create /app
  create /app/host db1
  create /app/port 5432
  c2: get /app/host
par: 4
