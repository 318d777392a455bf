job:
  give_up: 20s
script:
  - say: "This lock uses five independent Redis masters. {{down == 0 ? 'All of them are running' : down == 1 ? 'One of them is about to crash' : string(down) + ' of them are about to crash'}}."
  - predict:
      ask: c1 will try to set its key on all five masters. Will it get the lock?
      choices:
        "yes": "yes"
        "no": "no"
      answer: "= len(acquired) > 0 ? 'yes' : 'no'"
      because: A client needs at least three of the five masters. Two clients cannot both have three at the same time.
    finally: (c1.acquired_ms >= 0) == (down < 3)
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
  - start: c1
  - wait: 1s
  - if: = down < 3
    do:
      - conclude: c1 set its key on a majority of the masters, so it holds the lock. This algorithm is called Redlock.
        when: c1.holds
  - start: c2
  - wait: 1s
  - if: = down < 3
    do:
      - release: c1
      - until: c2 holds
      - release: c2
card:
  term: Redlock
  means: A lock that spans several independent Redis masters. A client acquires it by setting its key on a majority of them before the lease runs out.
  saw: "requests: {{requests.total}}, clients that got the lock: {{len(acquired)}}"
  next: {down: 3}
