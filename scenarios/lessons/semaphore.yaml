title: Semaphores
chapter: Advanced locks
goal: See how to limit the number of clients that use a resource at the same time.
tags: [semaphore, herd effect]
questions:
  - How do I limit the number of concurrent clients?
  - How do I let N clients hold a lock?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#sc_WatchSemantics
text: |
  Suppose a database accepts a limited number of connections. A **semaphore** enforces the limit
  with a fixed number of permits. This run has {{places}}. A client must hold a permit to connect.

  The recipe is a variant of the queue lock: a client gets a permit if the number of znodes ahead of
  it is less than {{places}}. Any holder may release its permit first, so waiters watch all the
  children, and each release wakes every waiter.
params:
  n: {default: 5, min: 3, max: 1000, about: number of clients}
  places: {default: 2, min: 1, max: 999, about: number of permits}
processes: = n
lock: "= 'semaphore?places=' + string(places)"
script:
  - repeat: = n
    do:
      - start: next
      - until: settled
  - say: "A semaphore limits the number of concurrent holders by issuing permits. Here, {{n}} clients compete for {{places}} {{places == 1 ? 'permit' : 'permits'}}."
  - predict:
      ask: One client is about to release its permit. How many will hold a permit once the waiters have reacted?
      choices: ["0", "1", "{{places}}", "{{n - 1}}"]
      answer: "= len(acquired) > places ? places : 'not yet'"
      because: One permit becomes available, and the next client in the queue takes it. It keeps the watch that it set while listing the queue.
    when: len(holders) == places and len(waiting) > 0
  - release: holder
  - until: settled
  - conclude: "{{n <= places ? 'There were enough permits for every client, so nobody waited.' : n == places + 1 ? 'The semaphore passed the permit to the only waiter.' : 'The semaphore passed the permit to the next client in the queue, but it woke every waiter to do so. Any holder can free a permit, so watching one predecessor is not enough.'}}"
    when: "n <= places ? len(acquired) == n : len(acquired) == places + 1 and watch_events >= n - places"
    end: true
  - repeat: = n - 1
    do:
      - release: holder
      - until: settled
expect:
  - violations == 0
  - max_holders == min(n, places)
  - len(acquired) == n
card:
  term: Semaphore
  means: A lock with a fixed number of permits. A semaphore with one permit is an ordinary exclusive lock.
  saw: "limit {{places}}, whole run: max holders {{max_holders}}, unnecessary notifications {{in_vain}}"
  try: {places: 4}
