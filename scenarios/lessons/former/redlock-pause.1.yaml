script:
  - start: c1
  - if: = when == 'before'
    do:
      - wait: 950ms
      - say: Four masters have confirmed c1's key, and the fifth reply is in flight.
        when: "'c1' in waiting"
    else:
      - until: c1 holds
      - say: c1 has acquired the lock and is about to start its work.
        when: c1.holds
  - pause: c1
  - wait: 11s
  - say: c1's eleven-second pause has outlasted its lease. A process pause can happen at any point.
  - predict:
      ask: c2 will acquire the lock, and then c1 will resume. How many clients will think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: c1 can detect the pause only if it checks the clock afterward.
    finally: c2.acquired_ms >= 0
  - start: c2
  - until: c2 holds
  - say: c1 is unaware that c2 now holds the lock.
    when: c2.holds
  - resume: c1
  - wait: 2s
  - release: c2
  - until: c1 holds
  - wait: 1s
  - release: c1
