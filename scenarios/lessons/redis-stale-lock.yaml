title: Taking over a stale lock
chapter: Locks in Redis
goal: Find out how two clients acquire a lock after its holder crashes.
tags: [redis, lease, stale lock, faulty recipe]
questions:
  - Is it safe to take over an expired lock with DEL?
  - Can I store a timestamp as the value of a lock?
source: https://github.com/redis/redis-doc/blob/029c381d062108b9e2b91f41758b849ab22a5b23/commands/setnx.md
text: |
  This Redis lock has no TTL. The holder writes an expiry time into its key, and a waiter that finds
  a **stale lock**, one whose time has passed, takes it over.

  After a holder crashes, two other clients sometimes run the same job at once. Their clocks agree,
  and both are within their leases. Find the cause and fix the lock.
params:
  fixed: {default: false, about: run the solution}
processes: [A, B, C]
lock: "= fixed ? 'redis-takeover-atomic' : 'redis-takeover'"
script:
  - start: A
  - until: A holds
  - crash: A
  - wait: 10500ms
  - delay: {node: B, by: 500ms}
  - say: "A crashed and left a stale lock: the time in its value has passed. {{fixed ? 'To take over, a client GETs the value, and swaps it only if it is unchanged.' : 'To take over, a client checks that time with GET, then sends DEL and SETNX.'}} B, on a slow network, and C both try."
    when: A.crashed and acquired == ['A']
  - start: B
  - wait: 1900ms
  - start: C
  - until: C holds
  - predict:
      ask: C has taken over, but the reply on its way to B still has A's stale value. Which clients will think they hold the lock after B acts on it?
      choices:
        b: only B
        c: only C
        both: B and C
      answer: "= B.holds ? 'both' : 'c'"
      because: "{{fixed ? 'B replaces the value only if it is still the one that B read.' : 'DEL deletes the key, whatever its value is by then.'}}"
    when: holders == ['C'] and 'B' in waiting
  - if: = fixed
    do:
      - wait: 3s
      - conclude: The value changed after B read it, so B's swap did nothing. Only C took over the stale lock.
        when: holders == ['C'] and 'B' in waiting
        end: true
    else:
      - wait: 1350ms
      - say: Nothing tells C that its key was deleted, and nothing stops B's SETNX.
        when: holders == ['C'] and 'B' in waiting
        finally: max_holders == 2
      - wait: 1650ms
      - conclude: B read A's key but deleted C's. The lock changed hands between B's GET and its DEL. The check and the takeover must be one atomic step.
        when: B.holds and C.holds
        end: true
  - release: C
  - until: B holds
  - release: B
expect:
  - acquired == ["A", "C", "B"]
  - "max_holders == (fixed ? 1 : 2)"
card:
  term: Stale lock
  means: A lock that is still stored on the server after its holder's time has run out.
  saw: "max concurrent holders: {{max_holders}}"
  next: {fixed: true}
mend:
  ask: Fix the lock so that exactly one client takes over after a crash. A holder may keep the lock for its whole lease, and a release must free it at once.
  breaks: {crash: 1}
  hints:
    - Whose key did B read, and whose key did it delete?
    - The key can change between `get` and `delete`.
    - Replace the value only if it is still the one you read. Use a Lua script, or `pipeline()` with `watch`.
  solution: redis-takeover-atomic
  properties:
    - recovery
    - reuse: {processes: [kim, al]}
