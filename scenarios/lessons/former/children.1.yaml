script:
  - say: "{{n == 1 ? 'One client requests the lock. This time, it watches the whole queue.' : string(n) + ' clients request the lock, one at a time. This time, each watches the whole queue.'}}"
  - repeat: = n
    do:
      - start: next
      - until: settled
  - say: "Each arrival woke every waiter: a child watch fires when any child is created or deleted."
    when: n > 2 and len(waiting) == n - 1 and watch_events >= n - 1
  - predict:
      ask: The queue lock needs {{5 * n - 2}} requests for {{n}} clients. How many will this lock need?
      choices:
        fewer: fewer
        same: the same number
        more: more
      answer: "= requests.total < 5 * n - 2 ? 'fewer' : requests.total > 5 * n - 2 ? 'more' : 'same'"
      because: Each release changes the children, so every waiter wakes up and calls getChildren again.
    when: n > 1
    finally: len(acquired) == n and watch_events >= n * (n - 1) / 2
  - release: holder
  - until: settled
  - say: The release also woke every waiter, but only one got the lock.
    when: n > 2 and len(acquired) == 2 and in_vain >= n - 2
  - repeat: = n - 1
    do:
      - release: holder
      - until: settled
card:
  term: Child watch
  means: A watch that fires when a child of a znode is created or deleted. If every waiter sets one, each arrival and each release wakes them all.
  result: It took {{watch_events}} notifications to pass the lock along {{n}} clients.
  saw: "{{watch_events}} notifications, {{in_vain}} unnecessary, {{requests.total}} requests"
  when: n > 1
  next: crash-persistent
