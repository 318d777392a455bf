title: Every client on standby
chapter: Common recipe bugs
goal: Find out why an election ends without a leader.
tags: [exercise, Hadoop, leader election, connection loss]
questions:
  - Why is there no leader, with every node on standby?
  - Why do I get NodeExists after reconnecting, for a node that I created myself?
source: https://github.com/apache/hadoop/blob/00e37c8ed9aa37ef9b357d5668dd5984860ef5d4/hadoop-common-project/hadoop-common/src/main/java/org/apache/hadoop/ha/ActiveStandbyElector.java
text: |
  This exercise is based on a failure that Hadoop's `ActiveStandbyElector` guards against.

  The client that creates the `active` znode does the work. Every other client is a **standby**: it
  watches the znode and takes over when it is deleted. Clients retry any request that fails with a
  connection loss.

  In this run one connection breaks briefly. No client crashes, and no session expires.

  Watch the run, work out what goes wrong, and fix the code. `fixed=true` shows a solution.
  `lockstep check all-standby --lost-reply 1` finds the shortest run that fails.
params:
  fixed: {default: false, about: use the solution}
processes: 2
lock: "= fixed ? 'standby-owner.star' : 'standby.star'"
script:
  - say: Two clients hold an election. The one that creates the znode “active” is the leader. A client that finds it already there becomes a standby.
  - drop reply: c1
  - start: c1
  - until: c1 disconnected
  - predict:
      ask: "c1 will reconnect and send its create again. {{fixed ? 'If the znode exists, a client checks whose it is.' : 'Its acquire never checks whose the znode is.'}} c2 joins later. Which client becomes the leader?"
      choices: [c1, c2, neither]
      answer: "= next_holder != '' ? next_holder : len(waiting) == 2 ? 'neither' : 'not yet'"
      because: "{{fixed ? 'The first request from c1 succeeded, and c1 finds that out after reconnecting.' : 'Each client concludes that another one is active.'}}"
    finally: "fixed ? c1.acquired_ms >= 0 : len(waiting) == 2"
  - until: c1 connected
  - until: settled
  - start: c2
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 is active, and c2 is its standby.
        when: holders == ['c1'] and c2.waits
        end: true
      - release: c1
      - until: c2 holds
      - release: c2
    else:
      - conclude: Both clients are healthy and connected, but they will stay on standby forever. After NodeExists, a client must check whether the znode is its own.
        when: "all([c1, c2], #.waits and #.view == 'connected')"
        finally: len(waiting) == 2
        end: true
expect:
  - "acquired == (fixed ? ['c1', 'c2'] : [])"
  - "len(waiting) == (fixed ? 0 : 2)"
card:
  term: Standby
  means: A client that waits to take over from the active one. If every client is a standby, the service is down although nothing has crashed.
  saw: "clients left on standby forever: {{len(waiting)}} of 2"
  next: {fixed: true}
mend:
  ask: Fix the election so that exactly one client is active at a time and each gets its turn, even if requests or replies are lost.
  breaks: {drop reply: 1, drop request: 1}
  default: true
  hints:
    - Which client is c1 waiting for?
    - A request can succeed even though its reply is lost. What does the server answer when that request is repeated?
    - Before waiting, compare `change.stat.ephemeralOwner` with `session_id()`.
  solution: standby-owner.star
  properties:
    - recovery
    - recovery: {processes: [kim, al], breaks: {drop reply: 2}}
    - exclusion: {processes: 3}
    - reuse: {breaks: {drop reply: 1}}
