title: Child watches
chapter: Waiting for a lock
goal: See the herd effect return when every waiter watches the whole queue.
tags: [herd effect, sequential znodes]
questions:
  - Why not set a watch on the parent node with getChildren?
  - When does NodeChildrenChanged fire?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#sc_WatchSemantics
text: |
  Each client creates a sequential znode, as in the lesson `queue`. Instead of watching its
  predecessor, it sets a *child watch* on the parent znode with `getChildren`. This lock also serves
  clients in order of arrival.

  However, every arrival and every release sends `NodeChildrenChanged` to all the waiters. Each of
  them calls `getChildren` again and sets a new watch. If n clients arrive one at a time, they send
  **n² + n + 1** requests. Sequence numbers alone do not prevent the herd effect: what each client
  watches matters too.
params:
  n: {default: 5, min: 1, max: 2000, about: number of clients}
  timeout: {default: 6s, min: 100ms, max: 1h, about: session timeout requested by the clients}
  servers: {default: 1, oneof: [1, 3], about: number of ZooKeeper servers}
processes: = n
world:
  servers: = servers
  timeout: = timeout
lock: children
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
expect:
  - max_holders == 1
  - requests.total == n * n + n + 1
  - requests.get_children == n * n - n + 1
  - watch_events == n * n - n + 1
  - len(acquired) == n
card:
  term: Child watch
  means: A watch that fires when a child of a znode is created or deleted. If every waiter sets one, each arrival and each release wakes them all.
  result: It took {{watch_events}} notifications to pass the lock along {{n}} clients.
  saw: "{{watch_events}} notifications, {{in_vain}} unnecessary, {{requests.total}} requests"
  when: n > 1
  next: crash-persistent
