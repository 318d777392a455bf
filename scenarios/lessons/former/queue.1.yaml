script:
  - say: "{{n == 1 ? 'One client requests the lock. It creates a numbered znode that marks its position in the queue.' : string(n) + ' clients request the lock, one at a time. Each creates a numbered znode that marks its position in the queue.'}}"
  - repeat: = n
    do:
      - start: next
      - until: settled
  - predict:
      ask: Suppose that the last client is the fastest. When c1 releases the lock, which client gets it next?
      choices: [any of them, c2, "c{{n}}"]
      answer: = next_holder
      because: Only the client that watches c1's znode is notified, and its sequence number is now the lowest. Speed does not matter.
    when: holders == ['c1'] and len(waiting) > 0
    finally: len(acquired) > 1 and acquired[1] == 'c2' and in_vain == 0
  - release: holder
  - until: settled
  - conclude: "{{n == 1 ? 'No client was waiting, so the release woke nobody.' : 'The release woke only one client, because each waiter watches only the znode just before its own. This is a predecessor watch.'}}"
    when: watch_events == min(n - 1, 1) and len(acquired) == min(n, 2)
  - repeat: = n - 1
    do:
      - release: holder
      - until: settled
