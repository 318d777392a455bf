script:
  - say: "In Redis, a lock is a key. The first client to set it holds the lock, and the others retry five times a second.{{drift > 0 ? ' The clock of the server runs ' + string(drift) + '% fast, so keys expire early.' : drift < 0 ? ' The clock of the server runs ' + string(-drift) + '% slow, so keys expire late.' : ''}}"
  - repeat: 3
    do:
      - start: next
      - until: settled
  - if: = work < lease
    do:
      - wait: = work
      - say: After c1's release, the first client to retry gets the lock.
        when: holders == ['c1'] and len(waiting) == 2
        finally: c1.released_ms >= 0 and len(acquired) > 1
      - release: c1
      - until: somebody holds
      - predict:
          ask: The new holder is about to crash. When will the remaining client get the lock?
          choices:
            now: immediately
            expiry: when the key expires
            never: never
          answer: "= len(acquired) < 3 ? 'never' : 'expiry'"
          because: Redis does not track whether the holder is alive. It deletes the key when the TTL elapses.
        when: len(holders) == 1 and len(waiting) == 1
        finally: len(acquired) == 3
    else:
      - predict:
          ask: c1 works for {{work}}, and its key expires after {{duration('1ms') * round(ms(lease) * 100 / (100 + drift))}}. How many clients will think they hold the lock at the same time?
          choices: ["1", "2", "3"]
          answer: = max_holders
          because: Another client gets in if it retries after the key expires and before the holder finishes.
        when: holders == ['c1']
        # If c1 finishes in time, the script stops at the crash, and a later holder decides max_holders.
        finally: "any([c2, c3], #.acquired_ms >= 0 and #.acquired_ms <= c1.released_ms)"
      - wait: = work
      - release: c1
  - say: The holder will never delete its key.
    when: len(holders) == 1
  - crash: holder
  - until: somebody holds
  - conclude: The crashed client's lock was valid only for a limited time. Such a lock is called a lease.
    when: "len(acquired) == 3 and any([c1, c2, c3], #.crashed and #.expired_ms >= #.crashed_ms)"
  - wait: 1s
  - release: holder
card:
  term: Lease
  means: A lock that is valid for a limited time. It expires automatically, whether its holder has crashed or is still working.
  saw: "failed attempts: {{failed.SET}}, max concurrent holders: {{max_holders}}"
  show: conclusion
  next: {work: 12s}
expect:
  - "max_holders == 1 ? work < lease * 100 / (100 + drift) + duration('250ms') : work >= lease or work + duration('10ms') >= lease * 100 / (100 + drift)"
  - len(acquired) == 3
  - failed.SET >= ms(lease) * 100 / (100 + drift) / 250
