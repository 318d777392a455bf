script:
  - say: Redlock should keep working when only one of its five masters fails.
  - crash: r5
  - predict:
      ask: c1 requests the lock from all five masters. When will it get it?
      choices:
        now: immediately
        expiry: after its own keys expire
      answer: "= c1.acquired_ms > 1000 ? 'expiry' : 'now'"
      because: Three masters are enough, but only if the client does not abandon the attempt at the first error.
    finally: c1.acquired_ms >= 0
  - start: c1
  - wait: 5s
  - if: = not fixed
    do:
      - say: "c1 abandoned the attempt, leaving its key on four masters: an orphaned lock, with no holder."
        when: c1.acquired_ms < 0
  - restart: r5
  - until: c1 holds
  - release: c1
