script:
  - start: ann
  - until: settled
  - start: ben
  - until: settled
  - say: The readers ann and ben have no writer ahead, so both hold this shared lock.
    when: ann.holds and ben.holds
  - start: wim
  - until: settled
  - say: wim is a writer, so it must wait for both readers to finish.
    when: ann.holds and ben.holds and wim.waits
  - predict:
      ask: Another reader, cat, is about to arrive. When will it get the lock?
      choices:
        now: immediately
        later: after wim
      answer: "= 'cat' not in acquired ? 'not yet' : cat.acquired_ms < wim.acquired_ms or wim.acquired_ms < 0 ? 'now' : 'later'"
      because: wim is ahead of cat in the queue. If readers could overtake a writer, the writer might never get the lock.
    when: wim.waits
    finally: acquired == ['ann', 'ben', 'wim', 'cat']
  - start: cat
  - until: settled
  - release: ann
  - until: settled
  - release: ben
  - until: wim holds
  - say: Both readers have finished, so wim has exclusive access.
    when: holders == ['wim']
  - release: wim
  - until: cat holds
  - conclude: cat got the lock only after wim released it. The queue serves readers and writers in order of arrival.
    when: acquired == ['ann', 'ben', 'wim', 'cat'] and violations == 0
  - release: cat
