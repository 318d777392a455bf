script:
  - say: "r5 is slow: a round trip from c1 will take ten seconds."
  - delay: {node: c1, from: r5, by: 5s}
  - start: c1
  - wait: 3s
  - if: = fixed
    do:
      - say: c1 stopped waiting for r5 and acquired the lock from the other four masters. It has now finished its work.
        when: c1.holds
      - release: c1
    else:
      - say: Four masters have set c1's key with an eight-second TTL.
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
  - if: = not fixed
    do:
      - conclude: c1 has all five replies and thinks it holds the lock, but no validity time remains on its lease.
        when: c1.holds and c2.holds
  - release: c2
  - if: = not fixed
    do: [{release: c1}]
