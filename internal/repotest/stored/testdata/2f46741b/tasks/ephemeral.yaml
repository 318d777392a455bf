title: An ephemeral znode
goal: Make a znode disappear without deleting it.
tags: [zkCli, ephemeral, session, crash]
text: >-
  An ordinary znode stays until a client deletes it, even if its creator crashes. An ephemeral znode belongs to the
  session that created it.
steps:
  - say: Create an ephemeral znode.
    name: made
    when: op == "create" && error == "" && ephemeral
    hints:
      - "The option -e makes a znode ephemeral: create -e /worker"
  - say: End its session, for example by a crash, so that the server deletes it.
    when: op == "delete" && automatic && czxid == made.czxid
    unless: op == "delete" && error == "" && czxid == made.czxid
    hints:
      - "Stop the client: crash c1"
      - "The server cannot tell a crash from a delay, so it waits for the session timeout: sleep 10s"
conclude: A lock that is an ephemeral znode cannot outlive its holder's session.
solution: |
  create -e /worker
  crash c1
  sleep 10s
par: 3
