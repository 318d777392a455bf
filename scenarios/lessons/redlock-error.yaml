title: Redlock error handling
chapter: Redlock
goal: See how a client can lock itself out by abandoning its keys.
tags: [redis, redlock, error, orphan]
questions:
  - Why does Redlock fail when only one server is down?
  - Why unlock on every master after a failed attempt?
source: https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |
  c1 sets its Redlock key on four Redis masters, but the fifth does not reply. The client treats
  this **error** as fatal and abandons the attempt without deleting the four keys. No client, not
  even c1, can acquire the lock until they expire.

  With `fixed=true`, an unreachable master counts as one missing vote, and a client deletes its keys
  after a failed attempt.
params:
  fixed: {default: false, about: treat an error as a missing vote}
processes: 1
lock: "= fixed ? 'redlock' : 'redlock-abandoned'"
script:
  - say: Redlock should keep working when only one of its five masters fails.
  - crash: r5
  - predict:
      ask: "{{fixed ? 'c1 asks each master in turn, and counts an error as a missing vote. When will it get the lock?' : 'In this faulty variant, c1 asks each master in turn, but starts over at the first error. When will it get the lock?'}}"
      choices:
        now: immediately
        expiry: after its own keys expire
      answer: "= c1.acquired_ms > 1000 ? 'expiry' : 'now'"
      because: "{{fixed ? 'Three masters are enough.' : 'The keys of its first attempt blocked every retry.'}}"
    finally: c1.acquired_ms >= 0
  - start: c1
  - if: = fixed
    do:
      - wait: 5s
      - conclude: The error cost c1 only one vote, so it left no orphaned lock.
        when: c1.holds
        end: true
    else:
      - wait: 100ms
      - say: "The error from r5 made c1 abandon the attempt without deleting its four keys: an orphaned lock, with no holder."
        when: c1.acquired_ms < 0
      - wait: 4900ms
      - restart: r5
      - wait: 4100ms
      - say: All five masters are running, but c1's old keys still make SET NX fail on four of them. Each attempt has a new token, so c1 does not recognize them.
        when: c1.acquired_ms < 0
      - until: c1 holds
      - conclude: c1 locked itself out for a whole lease. It should count an error as one missing vote, and delete its keys after a failed attempt.
        when: c1.acquired_ms > 10000
        end: true
  - release: c1
expect:
  - "(c1.acquired_ms < 1000) == fixed"
  - "fixed or c1.acquired_ms > 10000"
card:
  term: Orphaned lock
  means: Keys left behind by a failed acquire. No client holds the lock, but none can acquire it until the keys expire.
  result: "{{fixed ? 'c1 got the lock at once, although r5 was down.' : 'c1 waited ' + string((c1.acquired_ms - c1.started_ms) * duration('1ms')) + ' for a lock that no client held.'}}"
  saw: 'c1 waited for {{((c1.acquired_ms < 0 ? duration_ms : c1.acquired_ms) - c1.started_ms) * duration(''1ms'')}}'
  next: {fixed: true}
