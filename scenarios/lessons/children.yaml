title: Child watches
chapter: Waiting for a lock
goal: See the herd effect return when every waiter watches the whole queue.
tags: [herd effect, sequential znodes, notification storm]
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
  - repeat: = n - 1
    do:
      - start: next
      - until: settled
  - say: "{{n == 1 ? 'One client requests the lock. This time, it watches the whole queue.' : 'In this lock, a waiter watches the whole queue with a child watch on /lock. One more client is about to arrive.'}}"
  - start: next
  - until: settled
  - if: = n > 2
    do:
      - predict:
          ask: c1 is about to release the lock, and c2 is next in the queue. Which clients will wake up?
          choices:
            next: only c2
            all: all the waiters
          answer: "= watch_events > 2 + (n - 1) * (n - 2) / 2 ? 'all' : 'next'"
          because: A child watch fires when any child is created or deleted.
        when: holders == ['c1'] and len(waiting) == n - 1
        finally: len(acquired) == n and watch_events >= n * (n - 1) / 2
  - release: holder
  - until: settled
  - if: = n > 2
    do:
      - conclude: Only c2 needed to wake up. Each arrival and release wakes every waiter, so the count of requests will reach {{n * n + n + 1}} for {{n}} clients. The queue lock needs {{5 * n - 2}}.
        when: holders == ['c2']
        finally: requests.total == n * n + n + 1
        end: true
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
  saw: "whole run: {{watch_events}} notifications, {{in_vain}} unnecessary, {{requests.total}} requests"
  when: n > 1
  next: crash-persistent
