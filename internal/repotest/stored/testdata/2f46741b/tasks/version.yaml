title: A version conflict
goal: Two sessions update one counter. Keep the slower one from overwriting the other's update.
tags: [zkCli, version, compare-and-set, BadVersion]
text: >-
  Each write raises a znode's version, and set -v N writes only if the version is still N. Suppose that c1 and c2 have
  both read /counter at version 0, and each wants to add 1.
setup: create /counter 0
steps:
  - say: Let one session write its new value.
    name: winner
    when: op == "set" && error == ""
    hints:
      - "Name the version that was read: set -v 0 /counter 1"
  - say: Have another session write with the version that it read earlier, and be refused.
    name: loser
    when: >-
      op == "set" && error == "BadVersion" && czxid == winner.czxid && client != winner.client &&
      expected >= 0 && expected < winner.version
    hints:
      - "The other session still believes that the version is 0: c2: set -v 0 /counter 1"
  - say: Retry from that session with the current version.
    when: op == "set" && error == "" && czxid == loser.czxid && client == loser.client && expected >= 0
    hints:
      - "The current version is shown as dataVersion: c2: get -s /counter"
      - "Add 1 to the current value: c2: set -v 1 /counter 2"
conclude: Neither update was lost. A write without -v would have overwritten the first.
solution: |
  set -v 0 /counter 1
  c2: set -v 0 /counter 1
  c2: get -s /counter
  c2: set -v 1 /counter 2
par: 4
