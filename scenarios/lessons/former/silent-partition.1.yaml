script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock, and c2 is waiting for it.
    when: holders == ['c1'] and c2.waits
  - wait: = timeout / 2
  - say: c1's network fails.
  - cut: c1
  - until: c1 disconnected
  - say: Curator and kazoo call this connection state suspended.
    when: c1.view == 'disconnected'
  - predict:
      ask: c1 keeps working for now. How many clients will think they hold the lock at the same time?
      choices: ["1", "2"]
      answer: = max_holders
      because: The lock passes to c2 when c1's session expires. The two overlap unless c1 has stopped by then.
    when: c1.holds and c2.waits
    finally: c2.acquired_ms >= 0
  - until: c2 holds
  - conclude: "{{fixed ? 'c1 stopped in time, so c2 is the only holder.' : 'The lock has passed to c2, and the server cannot notify c1.'}}"
    when: c2.holds and (not fixed or violations == 0)
  - wait: = timeout
  - release: c2
  - until: c2 done
  - say: A client learns the state of its session only when it reaches a server again.
  - heal: c1
  - until: c1 expired
