script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock, and c2 is waiting for it.
    when: holders == ['c1'] and c2.waits
  - wait: 1s
  - if: = orderly
    do:
      - say: An orderly shutdown ends the session without waiting for its timeout.
        when: c1.view == 'connected'
      - close: c1
      - wait: 10ms
    else:
      - say: A process can fail while it holds the lock.
        when: c1.holds
        finally: c1.crashed_ms >= 0
  - crash: c1
  - wait: 1s
  - predict:
      ask: c1 is about to restart. What will it conclude about the lock?
      choices:
        holds: it still holds the lock
        waits: it must wait
      answer: "= max_holders == 2 ? 'holds' : 'waits'"
      because: "{{orderly ? 'Closing the session deleted the old znode, so c1 joins the queue behind c2.' : \"An ephemeral znode belongs to a session, and c1 now has a new one. A recipe that checks only the znode's name misses the difference.\"}}"
    when: c1.crashed
    finally: "max_holders == (fixed or orderly ? 1 : 2)"
  - say: A new process replaces it.
    when: c1.crashed
  - restart: c1
  - wait: 100ms
  - if: = not orderly
    do:
      - say: c1 has a new session, but its old session's znode remains. This is a stale znode.
        when: c1.view == 'connected' and c1.expired_ms < 0
  - until: c2 holds
  - wait: 1s
  - release: c2
  - until: c2 done
  - until: c1 holds
  - release: c1
