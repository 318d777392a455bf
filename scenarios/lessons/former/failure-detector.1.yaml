script:
  - start: [w1, w2]
  - until: settled
  - start: m
  - until: settled
  - say: "m is a failure detector: it is notified if w1's or w2's znode is deleted."
    when: m.waits
  - crash: w1
  - until: ended
  - say: Garbage collection can stop even a healthy worker, in this case for {{pause}}.
    when: w2.view == 'connected'
  - pause: w2
  - predict:
      ask: What will m see just before w2 resumes?
      choices:
        present: w2 is still registered
        missing: w2 has disappeared
      answer: "= session.expired > 1 ? 'missing' : 'present'"
      because: The server expires a session after at least {{session_timeout}} without a heartbeat, whatever the cause.
    when: w1.expired_ms >= 0 and w2.expired_ms < 0
  - wait: = pause
  - resume: w2
  - until: ended
  - conclude: If a session expires during a pause, the worker finds out only after it resumes. It must then register again.
