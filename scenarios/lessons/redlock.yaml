title: The Redlock algorithm
chapter: Redlock
goal: See how a lock on five Redis masters survives a server crash.
tags: [redis, redlock, quorum]
questions:
  - How does Redlock work?
  - Why does Redlock use five Redis masters?
source: https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |
  A lock on one master can be lost when that master crashes. Redlock uses several independent
  masters instead, **five** here. A client acquires the lock by setting its key on at least three.
  Only one client can have a majority at a time.

  - The lock is valid for the lease **minus the time spent acquiring it**, minus an allowance for
    clock drift, here 1% plus 2 ms. A 10 s lease acquired in 50 ms is valid for 9848 ms.
  - A client that fails to get a majority deletes its key from every master and retries later. The
    specification asks for a **random** delay. This recipe uses a fixed one, so two clients can keep
    splitting the votes.
  - With `down=2`, the lock still works. With `down=3`, no client can acquire it. A master that
    restarts without its keys is a separate risk: see `redlock-restart`.

  An acquire takes five requests, one per master. The specification sends them in parallel, and this recipe in turn. A release,
  or the cleanup after a failed attempt, takes five more. Redlock assumes that clocks run at about the same rate and that the holder finishes while
  the lock is valid. The lessons `redlock-clock`, `redlock-pause` and `redlock-slow` break these assumptions.
params:
  down: {default: 1, min: 0, max: 5, about: number of masters that crash}
processes: 2
world:
  latency: 5ms
lock: redlock
job:
  give_up: "= down < 3 ? '20s' : 'never'"
script:
  - say: "This lock uses five independent Redis masters. {{down == 0 ? 'All of them are running' : down == 1 ? 'One of them is about to crash' : string(down) + ' of them are about to crash'}}."
  - if: = down > 0
    do: [{crash: r5}]
  - if: = down > 1
    do: [{crash: r4}]
  - if: = down > 2
    do: [{crash: r3}]
  - if: = down > 3
    do: [{crash: r2}]
  - if: = down > 4
    do: [{crash: r1}]
  - predict:
      ask: c1 will try to set its key on all five masters. Will it get the lock?
      choices:
        "yes": "yes"
        "no": "no"
      answer: "= len(acquired) > 0 ? 'yes' : 'no'"
      because: A client needs at least three of the five masters.
    finally: (c1.acquired_ms >= 0) == (down < 3)
  - start: c1
  - wait: 1s
  - if: = down < 3
    do:
      - conclude: This algorithm is called Redlock. The masters never talk to each other, and the client counts their votes. The lock is valid for less than the lease, because c1 subtracts the time that it took and a margin for clock drift.
        when: c1.holds
    else:
      - conclude: Redlock needs a majority of all five masters, not just of those that are running. No client can get the lock until three are up.
        when: len(acquired) == 0
        end: true
  - start: c2
  - wait: 1s
  - if: = down < 3
    do:
      - conclude: Any two majorities share a master, so c2 cannot get one while c1's keys remain.
        when: holders == ['c1'] and 'c2' in waiting
        end: true
      - release: c1
      - until: c2 holds
      - release: c2
expect:
  - max_holders <= 1
  - "len(acquired) == (down < 3 ? 2 : 0)"
card:
  term: Redlock
  means: A lock that spans several independent Redis masters. A client acquires it by setting its key on a majority of them before the lease runs out.
  saw: "masters running: {{5 - down}} of 5, max concurrent holders: {{max_holders}}"
  next: {down: 3}
