title: Build a tree
goal: Make a znode with two children, and read a child's data from a second session.
tags: [zkCli, znode, create, ls, get]
text: >-
  ZooKeeper stores small values in a tree of znodes, much like files in folders. create PATH DATA adds a znode, and the data
  is optional. ls PATH lists a znode's children, and get PATH reads its data. Try ls / or create /app.
steps:
  - say: Create a znode such as /app, and two children under it.
    name: child
    when: op == "create" && error == "" && parent != "/" && siblings >= 1
    hints:
      - A parent must exist before its children, like a folder before its files.
      - "A child's path extends its parent's: create /PARENT/CHILD DATA"
      - Type create /app, then create /app/host db1, then create /app/port 5432
    mistakes:
      - when: op == "create" && error == "" && data startsWith "/"
        say: The word after the path became the data of {{path}}, not another znode. Each create makes one znode.
        advice: true
      - when: op == "create" && error == "" && depth == 1 && ephemeral
        say: With -e, {{path}} is ephemeral, and such a znode cannot have children. Type undo, and create the parent without -e.
        advice: true
      - when: op == "create" && error == "" && depth == 1 && sequential
        say: With -s, the server added a number to the name, so the children's paths must start with {{path}}.
        advice: true
      - when: op == "create" && error == "" && depth == 1 && siblings >= 1
        say: >-
          {{path}} is at the top level, beside the other znodes and not under one. A child's path starts with its parent's,
          as in /app/host.
        advice: true
      - when: op == "create" && error == "" && depth > 2
        say: "{{path}} is one level further down, as the only child of {{parent}}. The two children need the same parent."
        advice: true
      - when: op == "get" && error == "" && creator not in ["", client]
        say: "{{client}} read {{path}} too early: first give a znode such as /app two children."
        advice: true
      - when: op == "set" && error == "" && depth == 1
        say: "{{client}} changed the data of {{path}}, which gives it no child. A child is a znode of its own, made with create."
        advice: true
  - say: "Read a child's data from a second session. Commands run in session c1, unless you put a name such as c2: before them."
    when: op == "get" && error == "" && parent == child.parent && siblings >= 1 && client != creator
    hints:
      - Every client sees the same tree, so another one can read what the first has written.
      - "Name the session, and then the command: c2: get PATH"
      - "If your child is /app/host, type c2: get /app/host"
    mistakes:
      - when: op == "get" && error == "" && parent == child.parent && client == creator
        say: >-
          {{client}} created {{path}} itself, so this read does not show that the tree is shared. Read it from another
          session.
        advice: true
      - when: op == "get" && error == "" && parent == child.parent
        say: "{{path}} is now the only child of {{parent}}, and the goal needs two."
        advice: true
      - when: op == "get" && error == "" && path == child.parent
        say: "{{client}} read the parent, {{path}}, and each znode has data of its own. Read a child such as {{child.path}}."
        advice: true
      - when: op == "get" && error == ""
        say: "{{client}} read {{path}}, which is not one of the children of {{child.parent}}."
        advice: true
      - when: op == "get_children" && error == "" && client != child.client
        say: ls showed {{client}} only the names under {{path}}. Reading a znode's data takes get.
        advice: true
      - when: op == "exists" && error == "" && client != child.client
        say: stat showed {{client}} only the metadata of {{path}}. Reading a znode's data takes get.
        advice: true
      - when: op in ["set", "create"] && error == "" && client != child.client
        say: "{{client}} wrote {{path}}, but this step asks it to read, with get, a child that another session created."
        advice: true
mistakes:
  - when: op == "delete" && error == "" && depth > 1
    say: "{{path}} was deleted, so it no longer counts as one of the two children."
    advice: true
  - when: op == "delete" && error == ""
    say: "{{path}} was deleted, so it cannot be the parent of the two children."
    advice: true
  - basics
conclude: Clients that share a tree can coordinate through it.
solution: |
  create /app
  create /app/host db1
  create /app/port 5432
  c2: get /app/host
par: 4
