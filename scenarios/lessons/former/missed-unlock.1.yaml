script:
  - start: c1
  - until: c1 holds
  - say: c1 holds the lock. c2 has a slow connection.
    when: holders == ['c1']
  - delay: {node: c2, by: 1s}
  - start: c2
  - wait: 2500ms
  - say: c2 failed to get the lock, and its SUBSCRIBE command is still in flight.
    when: holders == ['c1'] and 'c2' in waiting
  - predict:
      ask: c1 releases the lock now. When will c2 get it?
      choices:
        soon: within a few seconds
        expiry: when the lease would have expired
      answer: "= c2.acquired_ms - c1.released_ms < 10000 ? 'soon' : 'expiry'"
      because: c2 misses the release message, so it gets the lock promptly only if it retries after subscribing.
    when: holders == ['c1'] and 'c2' in waiting
    finally: c2.acquired_ms >= 0
  - release: c1
  - wait: 2s
  - say: The release was published before c2 had subscribed. This is a lost wakeup.
    when: c1.released_ms >= 0 and watch_events == 0
  - until: c2 holds
  - release: c2
