title: Redlock validity time
chapter: Redlock
goal: See how one slow master can use up the entire lease.
tags: [redis, redlock, timeout, two holders]
questions:
  - Why does Redlock subtract the elapsed time from the TTL?
  - What if one Redis master is slow?
source:
  - https://github.com/go-redsync/redsync/issues/72
  - https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |
  Redlock needs three of five Redis masters. c1 quickly gets four replies, but its recipe waits for
  the fifth. That reply takes ten seconds, and the lease lasts only eight. By the time c1 thinks it
  holds the lock, most of its keys have expired.

  With `fixed=true`, c1 waits at most 50 ms for each master, then checks how much of the lease
  remains.
params:
  fixed: {default: false, about: use a short timeout for each master}
processes: 2
world:
  lease: 8s
  patience: "= fixed ? duration('50ms') : duration('30s')"
lock: "= fixed ? 'redlock' : 'redlock-unchecked'"
job:
  give_up: 60s
script:
  - say: "The network between c1 and r5 is slow: a round trip will take ten seconds."
  - delay: {node: c1, from: r5, by: 5s}
  - start: c1
  - wait: 3s
  - if: = fixed
    do:
      - say: c1 stopped waiting for r5 and acquired the lock from the other four masters. It has now finished its work.
        when: c1.holds
      - release: c1
    else:
      - say: Four votes are enough, but c1 waits for the fifth while its eight-second lease runs down. This faulty variant lacks Redlock's short timeout and its check of the elapsed time.
        when: "'c1' in waiting"
  - wait: 6s
  - start: c2
  - until: c2 holds
  - predict:
      ask: c2 now holds the lock. When r5's delayed reply is due, how many clients will think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: "{{fixed ? 'c1 stopped waiting for r5 long ago and has already released the lock.' : 'The first four keys have expired, but c1 does not check how long it has waited.'}}"
    when: holders == ['c2']
    finally: "max_holders == (fixed ? 1 : 2)"
  - wait: 2s
  - conclude: "{{fixed ? 'c1 waited only 50 ms for r5, which left almost the whole lease as validity time.' : 'c1 spent 10 s acquiring an 8 s lease, which leaves no validity time. Only its late key on r5 remains, and one key is no majority.'}}"
    when: "fixed ? holders == ['c2'] and c1.released_ms >= 0 : c1.holds and c2.holds"
    end: true
  - release: c2
  - if: = not fixed
    do: [{release: c1}]
expect:
  - "max_holders == (fixed ? 1 : 2)"
card:
  term: Validity time
  means: The part of a lease that remains after the lock is acquired. Time spent waiting for replies counts against the lease.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true}
