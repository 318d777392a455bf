title: Fence a stale holder
goal: c1 loses its lock, reconnects and carries on. Have its late write refused.
tags: [zkCli, fencing token, stale holder, session expiry]
text: >-
  /data stands for the storage, and keeps the highest fencing token. A token comes from the lock: it is the cZxid of the
  holder's own znode (stat /lock). A writer reads /data, stops if it finds a higher token, and otherwise stores its own with
  set -v. c1 holds /lock with token 5.
setup: |
  create /data 0
  create -e /lock
  set -v 0 /data 5
lock: /lock
storage: /data
token_from_lock: true
steps:
  - say: Make c1's session expire while it holds the lock. pause CLIENT freezes a client, as a long garbage collection does.
    name: lost
    when: op == "expire" && client == "c1" && "/lock" in owned
    hints:
      - A client that is paused sends no heartbeats, so to the server it looks as if it had crashed.
      - Use pause on the holder, and then sleep for more than 8s. The server checks the 6s timeout only every 2s.
      - Type pause c1 and then sleep 10s
    mistakes:
      - when: client == "c1" && (op == "delete" && error == "" && path == "/lock" && creator == "c1" || op == "close" && "/lock" in owned)
        say: >-
          c1 gave up /lock on purpose, so it knows that it must not write. A stale holder loses the lock to an expiry. Type
          undo.
      - when: op in ["crash", "pause", "cut", "close", "expire"] && client not in ["c1", "zk"]
        say: The session that must expire is c1's, and stopping {{client}} does not affect it.
        advice: true
      - when: op in ["resume", "heal"] && client == "c1" && client not in silent
        say: c1 came back before the server found it timed out, so its session did not expire.
      - when: op == "set" && error == "" && path == "/data" && client == "c1" && "/lock" in holding
        say: The server accepted c1's write, and c1 still holds /lock, so it is not stale yet. First make its session expire.
        advice: true
      - when: op == "set" && error == "" && path == "/data" && "/lock" in holding
        say: >-
          {{client}} holds /lock, but c1 did not lose it to an expiry, so this write does not count. Type reset, and first
          make c1's session expire.
  - say: Let another session take the lock.
    name: holder
    when: op == "create" && error == "" && ephemeral && path == "/lock" && client != lost.client
    hints:
      - The server deleted c1's znode with its session, so the lock is free.
      - Another session takes it as c1 did, with create -e PATH.
      - "Type c2: create -e /lock"
  - say: Have the new holder look up its token, compare it with the one in /data, and store it there with set -v.
    name: fence
    when: op == "set" && error == "" && path == "/data" && client == holder.client
    unless: op == "delete" && error == "" && czxid == holder.czxid
    hints:
      - The storage knows nothing about the lock. It stops c1 only after it has seen a higher token.
      - >-
        stat /lock shows the token in hexadecimal, provided that ephemeralOwner is your session. get -s /data shows the
        version. Then use set -v VERSION /data TOKEN.
      - "If the cZxid is 0x9 and the dataVersion is 1, type c2: set -v 1 /data 9"
    mistakes:
      - when: op == "delete" && error == "" && czxid == holder.czxid && client == creator
        say: "{{client}} no longer holds /lock, so it cannot fence c1 off by writing /data. Type undo."
  - say: >-
      If c1 is paused, type resume c1. Its client library learns of the expiry, but many programs just open a new session
      (type connect) and still think that they hold the lock. c1 checked /data before its pause, at version 1. Have it
      send its write now.
    when: >-
      op == "set" && error == "BadVersion" && czxid == fence.czxid && client == lost.client && "/lock" not in holding &&
      expected >= 1 && expected < fence.version && writers[expected] == client
    unless: >-
      error == "" && (op == "set" && czxid == fence.czxid && client == lost.client ||
      op == "delete" && path == "/lock" && client != creator)
    hints:
      - The code that reconnects does not tell the code that writes, which still has the version from before the pause.
      - "After resume c1 and connect, name the version that c1 saw: set -v VERSION /data TOKEN"
      - Type resume c1, then connect, then set -v 1 /data 5
    mistakes:
      - when: op == "set" && error == "" && path == "/data" && client == "c1" && expected < 0
        say: c1 sent no version with -v, so the storage checked nothing and let it overwrite {{fence.client}}'s data. Type undo.
      - when: op == "set" && error == "" && path == "/data" && client == "c1"
        say: >-
          c1 named the current version, {{expected}}, so it overwrote {{fence.client}}'s data. A client that finds a higher
          token must stop. Type undo.
      - when: op == "set" && error == "BadVersion" && path == "/data" && client == "c1" && "/lock" in holding
        say: The write was refused, but c1 holds /lock again, so it is not a stale holder.
      - when: op == "set" && error == "BadVersion" && path == "/data" && client == "c1"
        say: The write was refused, but {{expected}} is not the version that c1 saw before it lost the lock.
      - when: op == "set" && error == "BadVersion" && path == "/data" && client != "c1"
        say: That write came from {{client}}, but the stale holder whose write must be refused is c1.
      - when: op == "close" && client != "c1"
        say: That closed {{client}}'s session, but the client that must reconnect is c1.
        advice: true
mistakes:
  - when: op == "create" && error == "" && ephemeral && path == "/lock" && client == lost.client
    say: c1 took /lock again, so it is the rightful holder and not a stale one. Type undo.
  - when: op == "set" && path == "/lock"
    say: "{{client}} sent its write to /lock, but the storage that keeps the highest token is /data."
    advice: true
  - when: error == "NodeExists" && path == "/data"
    say: /data already exists, so {{client}}'s create changed nothing. Writing it takes set.
  - when: op == "set" && error == "BadVersion" && path == "/data" && client == lost.client
    say: c1's write was refused, but that counts only after a new holder has created /lock with -e and then written /data.
  - when: op == "set" && error == "" && path == "/data" && "/lock" in holding # a holder may write
  - when: op == "set" && error == "" && path == "/data" && client == lost.client && version == 2
    say: c1 has lost the lock, but its write was accepted, because no new holder has fenced it off by writing /data. Type undo.
  - when: op == "set" && error == "" && path == "/data"
    say: "{{client}} wrote /data without holding /lock. A client takes the lock first, and only then writes. Type undo."
  - when: op == "delete" && error == "" && path == "/data"
    say: "{{client}} deleted /data, and with it the highest token. Type undo."
  - when: op == "create" && error == "" && ephemeral && !sequential && path != "/lock"
    say: "{{client}} created {{path}}, which is a different lock from /lock. Clients exclude each other only on the same path."
  - lock
  - basics
conclude:
  - when: fence.expected < 0
    say: >-
      c1's write was refused, but {{fence.client}} wrote without -v. Had it paused just before that write, it could have
      overwritten a later holder's token. Type reset, and store its token with set -v.
  - when: fence.data != string(holder.czxid) && !(fence.data startsWith "0x")
    say: >-
      c1's write was refused, but {{fence.client}} did not store its token, {{holder.czxid}}, so c1 cannot tell that it must
      not retry. Type reset, and store the token.
  - say: >-
      The storage refused c1's write. When c1 reads /data again, it finds a higher token and must not retry. A token that
      comes from the lock stays low, however long its holder pauses.
solution: |
  pause c1
  sleep 10s
  c2: create -e /lock
  c2: stat /lock
  c2: get -s /data
  c2: set -v 1 /data 9
  resume c1
  connect
  set -v 1 /data 5
par: 7
