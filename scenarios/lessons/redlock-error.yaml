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
      ask: c1 requests the lock from all five masters. When will it get it?
      choices:
        now: immediately
        expiry: after its own keys expire
      answer: "= c1.acquired_ms > 1000 ? 'expiry' : 'now'"
      because: Three masters are enough, but only if the client does not abandon the attempt at the first error.
    finally: c1.acquired_ms >= 0
  - start: c1
  - wait: 5s
  - if: = not fixed
    do:
      - say: "c1 abandoned the attempt, leaving its key on four masters: an orphaned lock, with no holder."
        when: c1.acquired_ms < 0
  - restart: r5
  - until: c1 holds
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
