script:
  - say: The reader ann arrives first, so the writer wim will have to wait.
    finally: len(acquired) > 0 and acquired[0] == 'ann'
  - start: ann
  - until: ann holds
  - start: wim
  - until: settled
  - wait: 500ms
  - predict:
      ask: Another reader, ben, is about to arrive. When will it get the lock?
      choices:
        now: immediately
        later: after wim
      answer: "= ben.acquired_ms < 0 ? 'not yet' : ben.acquired_ms < wim.acquired_ms or wim.acquired_ms < 0 ? 'now' : 'later'"
      because: Nothing records that wim is waiting. The script checks only whether a writer currently holds the lock.
    when: ann.holds and 'wim' in waiting
    finally: len(acquired) > 1 and acquired[1] == 'ben'
  - start: ben
  - until: ben holds
  - wait: 500ms
  - release: ann
  - wait: 500ms
  - start: cat
  - until: cat holds
  - release: ben
  - wait: 500ms
  - conclude: ben and cat both arrived after wim, but wim is still waiting. This is starvation.
    when: "'ben' in acquired and 'cat' in acquired and 'wim' in waiting"
  - release: cat
  - until: wim holds
  - wait: 1s
  - release: wim
card:
  term: Starvation
  means: A client waits indefinitely because other clients keep getting the lock first.
  result: Two readers overtook wim, the waiting writer.
  saw: "max concurrent readers: {{max_holders}}; wim acquired at {{wim.acquired_ms}} ms"
