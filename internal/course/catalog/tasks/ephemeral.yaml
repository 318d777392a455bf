title: An ephemeral znode
goal: Make a znode disappear without deleting it.
tags: [zkCli, ephemeral, session, crash]
text: >-
  An ordinary znode stays until a client deletes it, even if its creator crashes. The option -e of create makes an ephemeral
  znode, which belongs to the session that created it. A session ends when its client closes it or falls silent.
steps:
  - say: Create an ephemeral znode.
    name: made
    when: op == "create" && error == "" && ephemeral
    hints:
      - A znode's kind is chosen when it is created, and cannot change later.
      - "Put the option before the path: create -e PATH"
      - Type create -e /worker
    mistakes:
      - when: op == "create" && error == "" && sequential
        say: The option -s only numbered {{path}}, which will outlive {{client}}'s session. An ephemeral znode needs -e.
        advice: true
      - when: op == "create" && error == ""
        say: "{{client}} created {{path}} without -e, so it will outlive {{client}}'s session."
        advice: true
      - when: error == "NodeExists" && creator != ""
        say: "{{path}} already exists, and a znode cannot become ephemeral later. Delete it, or choose another name."
      - when: op in ["crash", "pause", "cut", "close", "expire"] && client != "zk"
        say: "{{client}} has no ephemeral znode yet, so the end of its session removes nothing. Type undo."
        advice: true
  - say: >-
      End its session, so that the server deletes it. crash CLIENT stops a client such as c1, and sleep 10s lets enough
      time pass.
    when: op == "delete" && automatic && czxid == made.czxid
    unless: op == "delete" && error == "" && czxid == made.czxid
    hints:
      - The server cannot tell a crash from a delay, so it ends a session only after a timeout.
      - Use crash on the znode's creator, and then sleep for more than 8s. The server checks the 6s timeout only every 2s.
      - If c1 created the znode, type crash c1 and then sleep 10s
    mistakes:
      - when: op == "delete" && error == "" && czxid == made.czxid
        say: >-
          {{client}} deleted {{path}} with a command, but the goal is to let the server do that when the session ends. Type
          undo.
      - when: op in ["crash", "pause", "cut", "close", "expire"] && client not in [made.client, "zk"]
        say: "{{made.path}} belongs to {{made.client}}'s session, so what happens to {{client}} does not remove it."
        advice: true
      - when: op in ["resume", "heal"] && client == made.client && client not in silent
        say: "{{client}} came back before the timeout, so its session and {{made.path}} survive."
      - when: (op in ["restart", "get", "exists", "get_children"] || error == "NodeExists") && made.client in silent
        say: >-
          {{made.path}} still exists, because the server ends {{made.client}}'s session only after 6s to 8s of silence.
          Let time pass with sleep.
        advice: true
      - when: op == "sleep" && made.client not in silent
        say: "{{made.client}} kept sending heartbeats, so its session and {{made.path}} stay however long you wait."
        advice: true
      - when: op == "set" && error == "" && czxid == made.czxid
        say: "{{client}} only changed the data of {{path}}, which stays as long as {{creator}}'s session does."
        advice: true
mistakes: [basics]
conclude: A lock that is an ephemeral znode cannot outlive its holder's session.
solution: |
  create -e /worker
  crash c1
  sleep 10s
par: 3
