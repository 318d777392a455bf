script:
  - say: Three clients compete for two permits, which go to the lowest tickets in a sorted set. A has a slow network.
  - delay: {node: A, by: 1s}
  - start: A
  - wait: 1500ms
  - predict:
      ask: B and C are about to request permits too. How many clients will hold one at the same time?
      choices: ["1", "2", "3"]
      answer: = max_holders
      because: Each client enters as soon as it finds fewer than two tickets ahead of its own.
    finally: "max_holders == (fixed ? 2 : 3)"
  - start: B
  - until: B holds
  - start: C
  - until: A holds
  - conclude: "{{fixed ? 'A and B hold the permits, and C waits behind them in the sorted set.' : 'Three clients hold two permits, although each one checked its rank in the sorted set.'}}"
    when: "fixed ? A.holds and B.holds and 'C' in waiting : len(holders) == 3"
  - release: B
  - until: C holds
  - release: C
  - release: A
