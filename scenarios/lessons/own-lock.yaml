title: Write your own lock
chapter: Your own lock
goal: Write a fair lock from an empty file, and pass five stages.
tags: [exercise, fair lock, from scratch]
questions:
  - Can I write a correct lock myself?
source: https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
text: |
  A **fair lock** serves its clients in order of arrival. The lock in this run is not fair: after a
  release, the fastest client gets it.

  Write a fair lock, starting from an empty file. Lockstep checks it in five stages: mutual
  exclusion and FIFO order, a crash, no herd or missed wakeup, a timeout and a lost reply. When a
  stage fails, you can step through the run that breaks your lock.

  The lock's parent znode already exists, and the names in your code are relative to it.
processes: 3
lock: herd
script:
  - say: Your task is to write a fair lock, which serves clients in order of arrival. A lock with one znode does not.
  - repeat: 3
    do:
      - start: next
      - until: settled
  - delay: {node: c2, by: 400ms}
  - predict:
      ask: c2 arrived before c3, but its network is slow. Which client gets the lock after c1?
      choices: [c2, c3]
      answer: "= c3.holds ? 'c3' : c2.holds ? 'c2' : 'c1'"
      because: This lock keeps no record of who arrived first.
    when: holders == ['c1'] and waiting == ['c2', 'c3']
  - release: c1
  - until: c3 holds
  - conclude: c3 overtook c2. Edit the code to write a lock that prevents this.
    when: acquired == ['c1', 'c3'] and c2.waits
  - wait: 3s
  - release: c3
  - until: c2 holds
  - release: c2
expect:
  - max_holders == 1
  - acquired == ["c1", "c3", "c2"]
card:
  term: Fair lock
  means: A lock that clients get in order of arrival, also called FIFO order (first in, first out).
  result: c3 got the lock before c2, although it arrived later.
  saw: "clients that got the lock: {{len(acquired)}} of 3"
mend:
  ask: Write a fair lock, which clients get one at a time, in order of arrival. Define `acquire(my)` and `release(my)`, then run the code. Faults can coincide.
  blank: true
  solution: queue-fair.star
  combined:
    lenient: [drop reply]  # only harden teaches that the cleanup after a timeout must itself be repeated
  stages:
    - name: Mutual exclusion and FIFO order
      hints:
        - Keep a queue. Each client adds a numbered znode, and the lowest number holds the lock. A release deletes that znode.
        - '`my.place = create("lock-", EPHEMERAL_SEQUENTIAL)` joins the queue. `queue = by_number(children(), "lock-")` lists it, and `at = queue.index(my.place)` is your position.'
        - 'After `create`, loop with `while True:`. List the queue, and `return` if `at == 0`. Otherwise set `w = watch(queue[at - 1])`, and `if w: wait(w)`. In `release`, call `delete(my.place)`.'
      properties: [fifo, reuse]
    - name: A crash
      hints:
        - A crashed client deletes nothing. It may be the holder, or a waiter in the middle of the queue.
        - The server deletes an `EPHEMERAL_SEQUENTIAL` znode when its session expires. A notification says only that one znode changed or was deleted.
        - Create the znode with `EPHEMERAL_SEQUENTIAL`. After every `wait`, call `children()` again, and return only if your znode is first.
      properties:
        - recovery: {breaks: {crash: 1}}
    - name: No herd or missed wakeup
      hints:
        - A release should wake the next client, and no other. No waiter should poll, or need a timer to notice that the lock is free.
        - "No two clients should watch the same znode. If a znode is already gone, `watch(name)` returns a false value, and no notification of its deletion will come."
        - "Wait only for your predecessor, and only if it still exists: `w = watch(queue[at - 1])`, then `if w: wait(w)`. Use no `pause`, `timeout` or `watch_children`."
      properties: [no-herd, wakeup]
    - name: A timeout
      hints:
        - A client that stops waiting keeps its session. What happens to its znode?
        - Lockstep calls `give_up(my)`, if you define it, after an acquire times out or fails.
        - "Define `give_up(my)`, and delete the znode there: `if my.place: delete(my.place)`."
      properties:
        - timeouts: {processes: {c1: [acquire, hold, release], c2: null, c3: [acquire, hold, release]}}
        - timeouts
    - name: A lost reply
      hints:
        - If the reply to `create` is lost, the znode exists, but the client does not know its name. How could the client recognize it?
        - Put `unique()` in the name, as in `mark = "lock-" + unique() + "-"`. `attempt(create, mark, EPHEMERAL_SEQUENTIAL)` returns `LOST` if no reply arrives.
        - If the result is `LOST`, look in `children()` for a name with `name.startswith(mark)`, and store it in `my.place`. Create a znode again only if there is none. With several servers, call `sync()` before you look.
      properties:
        - progress: {breaks: {drop reply: 1}}
        - progress:
            job: [{try: [acquire], else: [acquire]}, hold, release, wait]
            breaks: {drop reply: 1}
