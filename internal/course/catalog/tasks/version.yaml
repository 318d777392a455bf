title: A version conflict
goal: Two sessions update one counter. Keep the slower one from overwriting the other's update.
tags: [zkCli, version, compare-and-set, BadVersion]
text: >-
  Each write raises a znode's version. set -v N PATH DATA writes only if the version is still N, and get -s PATH shows it as
  dataVersion. Suppose that c1 and c2 have both read 0 from /counter at version 0, and each wants to add 1.
setup: create /counter 0
steps:
  - say: Let one session write its new value.
    name: winner
    when: op == "set" && error == "" && (path != "/counter" || data == string(version) || data == "1" && previous != "1")
    hints:
      - The client computes the new value itself, and tells the server which version it has read.
      - "The version comes first, and the value last: set -v VERSION PATH VALUE"
      - Type set -v 0 /counter 1
  - say: >-
      Have another session write with the version that it read earlier, and be refused. zkCli reports such a version conflict
      as "version No is not valid" (No means number).
    name: loser
    when: >-
      op == "set" && error == "BadVersion" && czxid == winner.czxid && client != winner.client &&
      expected >= 0 && expected < winner.version
    hints:
      - The other session has not seen that write, so it still believes in the old value and version.
      - "Send the same command from another session: c2: set -v VERSION PATH VALUE"
      - "Type c2: set -v 0 /counter 1"
    mistakes:
      - when: op == "set" && czxid == winner.czxid && client == winner.client
        say: >-
          {{client}} sent this write as well as the earlier one, so no two sessions are in conflict. Send it from another
          session.
      - when: op == "set" && error == "" && czxid == winner.czxid && expected < 0
        say: >-
          {{client}} wrote without -v, so the server checked nothing and let it overwrite {{winner.client}}'s write. Type
          undo, and name the version with -v.
      - when: op == "set" && error == "" && czxid == winner.czxid
        say: >-
          {{client}} named the current version, {{expected}}, so there was no conflict. To play the slower session, name the
          version from before {{winner.client}} wrote. Type undo.
      - when: error == "BadVersion" && czxid == winner.czxid && expected > version
        say: >-
          {{client}} named version {{expected}}, which {{path}} has never had. Name the version that it read before
          {{winner.client}} wrote.
  - say: "Retry from that session: read the counter again, and add 1 with the current version."
    # Every write since the winner's has added 1, or the client corrects its own wrong value.
    when: >-
      op == "set" && error == "" && czxid == loser.czxid && client == loser.client && expected >= 0 && data != previous &&
      (path != "/counter" ||
      data == string(int(previous) + 1) && int(data) - int(winner.data) == version - winner.version ||
      writers[expected] == client && data == string(int(winner.data) + 1))
    hints:
      - The refusal means that the value has changed too, so the old result is out of date.
      - "c2: get -s /counter shows the value and its dataVersion. Use both in a new set -v."
      - "Type c2: set -v 1 /counter 2"
    mistakes:
      - when: op == "set" && error == "" && path == "/counter" && client == loser.client && data == "1" && version == 2
        say: >-
          Two increments should give 2, but {{client}} wrote its old result, 1, so {{winner.client}}'s update is lost. Type
          undo, and add 1 to the current value.
      - when: op == "set" && error == "" && czxid == loser.czxid && client != loser.client
        say: "{{client}} wrote, but the write that was refused and must be retried is {{loser.client}}'s. Type undo."
      - when: op == "set" && error == "" && czxid == loser.czxid && expected < 0
        say: >-
          {{client}} retried without -v, so it would have overwritten any write made since its read. Type undo, and name the
          version with -v.
      - when: op == "set" && error == "" && czxid == loser.czxid && data == previous
        say: "{{client}} wrote the value that {{path}} already had, so one of the updates is lost. Type undo."
mistakes:
  - when: op == "set" && error == "" && path == "/counter" && data != string(int(previous) + 1)
    say: >-
      {{client}} wrote "{{data}}" to /counter, but adding 1 to {{previous}} gives {{int(previous) + 1}}. Type undo.
  - when: op == "set" && error == "" && path == "/counter" && data != string(version)
    say: "{{client}} added 1 to {{previous}}, but an earlier write had already made the counter wrong. Type reset."
  - when: op == "delete" && error == "" && path == "/counter"
    say: "{{client}} deleted /counter, which discards its value and its version instead of adding 1. Type undo."
  - when: op in ["create", "set"] && error == "" && path != winner.path
    say: >-
      {{client}} wrote {{path}}, but each znode has its own version, so only a write to {{winner.path}} can conflict with
      {{winner.client}}'s.
    advice: true
  - when: op == "set" && error == "BadVersion" && expected == version + 1
    say: >-
      {{client}} named version {{expected}}, but {{path}} still has version {{version}}. The option -v takes the version that
      the client read, not the next one.
  - when: op == "set" && error == "BadVersion" && czxid == loser.czxid && client == loser.client && expected == loser.expected
    say: "{{client}} retried with the same old version, {{expected}}, which can never match again. get -s {{path}} shows the current one."
  - basics
conclude:
  - when: path == "/counter" && data == "2" && version == 2
    say: The counter is 2, so neither update was lost. A write without -v would have overwritten the first.
  - say: The server refused the write with the old version, and accepted the retry. A write without -v is never checked.
solution: |
  set -v 0 /counter 1
  c2: set -v 0 /counter 1
  c2: get -s /counter
  c2: set -v 1 /counter 2
par: 3
