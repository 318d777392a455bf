script:
  - start: c2
  - until: c2 holds
  - say: c2 arrived first and holds the lock. c1 is about to request it.
    when: holders == ['c2']
    finally: c1.started_ms >= 0
  - predict:
      ask: How many clients will think they hold the lock at the same time?
      choices: ["0", "1", "2"]
      answer: "= c1.waits ? 1 : c1.holds ? 2 : 0"
      because: Only the sequence number records the order of arrival. A prefix that differs between clients must not affect the order.
    when: holders == ['c2']
  - start: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 has the higher sequence number, so it waits.
        when: c2.holds and c1.waits
      - release: c2
      - until: c1 holds
    else:
      - conclude: c1 has the higher sequence number, but its name sorts first. Both clients now think they hold the lock.
        when: c1.holds and c2.holds
      - release: c2
      - until: settled
  - release: c1
