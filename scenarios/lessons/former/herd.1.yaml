script:
  - say: "{{n == 1 ? 'One client needs a lock. It requests it from ZooKeeper (zk).' : string(n) + ' clients need the same lock. They request it from ZooKeeper (zk), one at a time.'}}"
  - repeat: = n
    do:
      - start: next
      - until: settled
  - predict:
      ask: c1 is about to release the lock. How many requests will this one release cause, counting c1's delete?
      choices: ["2", "{{max(3, n)}}", "{{max(4, 2 * n - 2)}}"]
      answer: = requests.total - (2 * n - 1)
      because: "c1 sends one delete, each waiter one create, and each that fails one exists: 1 + {{n - 1}} + {{n - 2}}."
    when: holders == ['c1'] and len(waiting) > 0
    finally: watch_events >= n * (n - 1) / 2
  - release: holder
  - until: settled
  - conclude: "{{n == 1 ? 'No client was waiting, so the release woke nobody.' : n == 2 ? 'The release woke the only waiter, which got the lock. The herd effect needs more waiters.' : 'The release woke every waiter, but only one got the lock. This is the herd effect.'}}"
    when: watch_events == n - 1 and len(acquired) == min(n, 2)
  - repeat: = n - 1
    do:
      - release: holder
      - until: settled
