script:
  - say: c1 will request the lock and retry once if the attempt fails.
  - delay: {node: c1, by: 400ms}
  - start: c1
  - until: c1 connected
  - wait: 400ms
  - say: c1's create request will succeed, but its connection will fail during the next request.
    when: "'c1' in waiting"
    finally: c1.disconnected_ms >= 0
  - drop request: c1
  - delay: {node: c1, by: 0s}
  - until: c1 disconnected
  - predict:
      ask: c1's first attempt has failed. What happens when it reconnects and retries?
      choices:
        acquires: it gets the lock
        blocked: it waits forever
      answer: "= c1.holds ? 'acquires' : requests.create > 1 ? 'blocked' : 'nothing yet'"
      because: The znode from the first attempt lasts as long as the session, unless c1 deletes it.
    when: c1.acquired_ms < 0 and requests.create == 1
  - if: = fixed
    do:
      - until: c1 holds
      - conclude: c1 cleaned up before retrying. Otherwise, an orphaned znode would have been ahead of it in the queue.
        when: c1.holds and requests.delete > 0
      - release: c1
    else:
      - until: c1 waits
      - conclude: c1 is waiting for an orphaned znode left by its first attempt. Its own heartbeats keep that znode alive.
        when: c1.waits and requests.create == 2
