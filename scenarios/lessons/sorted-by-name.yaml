title: Sorting by sequence number
chapter: Common recipe bugs
goal: See why a queue must be sorted by sequence number instead of by name.
tags: [sequential znodes, two holders, faulty recipe]
questions:
  - Why are there gaps in the sequence numbers?
  - What happens when the sequence number overflows?
  - Does getChildren return the nodes in sorted order?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#Sequence+Nodes+--+Unique+Naming
text: |
  In the `queue-by-name` recipe, each client uses its own name as the prefix of its znode. The
  server appends a sequence number, and the znode that comes **first alphabetically** gets the lock.

  Alphabetical order is sure to match arrival order only if all prefixes are the same. Here
  `c1-0000000001` sorts before `c2-0000000000`, although c2 arrived first. As a result, both clients
  think they hold the lock.

  With `fixed=true`, the recipe compares only the sequence numbers.

  Sequence numbers can have **gaps**: the parent counts every child ever created under it, sequential
  or not, and a deleted znode leaves a hole. Find the predecessor in the list, not by subtracting one.

  The counter can also **overflow**. After 2147483647, numbers repeat or become negative. They then
  no longer record the order of arrival, and two clients can hold the lock. Deleting and recreating
  the parent restarts the counter at 0.
params:
  fixed: {default: false, about: compare only the sequence numbers}
processes: 2
lock: "= fixed ? 'queue' : 'queue-by-name'"
script:
  - start: c2
  - until: c2 holds
  - say: "{{fixed ? 'c2 holds the lock. This recipe sorts the znodes by sequence number, and the first one gets the lock.' : 'c2 holds the lock. This recipe names each znode after its client and sorts the names alphabetically. The first one gets the lock.'}}"
    when: holders == ['c2']
    finally: c1.started_ms >= 0
  - predict:
      ask: c1 now requests the lock. How many clients will then think they hold it?
      choices: ["0", "1", "2"]
      answer: "= c1.waits ? 1 : c1.holds ? 2 : 0"
      because: "{{fixed ? 'Both clients agree that the lower sequence number comes first.' : 'Sorted by name, the queue is c1-1, c2-0.'}}"
    when: holders == ['c2']
  - start: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 has the higher sequence number, so it waits.
        when: c2.holds and c1.waits
        end: true
      - release: c2
      - until: c1 holds
    else:
      - conclude: The prefix let c1 jump the queue. Only the sequence number records the order of arrival, so a recipe must sort by that alone.
        when: c1.holds and c2.holds
        end: true
      - release: c2
      - until: settled
  - release: c1
expect:
  - "max_holders == (fixed ? 1 : 2)"
  - acquired == ["c2", "c1"]
card:
  term: Sequence number
  means: An increasing number that the server appends to the name of a sequential znode. It is the only part of the name that records the order of arrival.
  saw: "max concurrent holders: {{max_holders}}"
  next: {fixed: true}
mend:
  ask: Fix the lock so that clients acquire it in order of arrival, regardless of their names.
  hints:
    - Which part of a znode's name records the order of arrival?
    - Only the sequence number does, but `sorted` compares whole names.
    - "`by_number(children(), \"\")` returns the names sorted by sequence number."
  solution: queue
  properties:
    - fifo: {processes: [zoe, c10, al]}
    - reuse
