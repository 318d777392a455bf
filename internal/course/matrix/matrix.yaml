title: One lock, one fault
chapter: Fault matrix
goal: See how a lock shared by three clients behaves under one fault.
text: |
  This run is one cell of `lockstep compare --matrix`: the lock **{{lock}}** with the fault **{{fault}}**.
params:
  lock: {default: queue, about: lock recipe}
  fault:
    default: holder-crash
    oneof: [nothing, holder-crash, holder-slow, holder-pause, holder-cut, holder-cut-briefly, leader-crash, leader-crash-unheard,
      restart, restart-blank, clock-jump, lost-reply]
    about: fault to inject
world:
  servers: "= lock startsWith 'redlock' ? 5 : 3"
  timeout: 6s
  tick: 2s
  lease: 6s
  patience: "= lock startsWith 'redlock' ? duration('50ms') : duration('1s')"
  down_after: 1s
  lag: "= fault == 'leader-crash-unheard' ? duration('1.5s') : duration('0s')"
  disk: "= fault == 'restart-blank' ? 'never' : 'always'"
lock: = lock
processes: 3
job:
  hold: "= fault in ['holder-cut', 'holder-slow'] ? duration('18s') : duration('4s')"
  writes: true
script:
  - wait: 100ms
  - if: = fault == 'lost-reply'
    do:
      - say: The reply to c1's first request will be lost.
      - drop reply: c1
  - say: Three clients request the lock.
  - start: next
  - wait: 100ms
  - start: next
  - wait: 100ms
  - start: next
  - wait: 1s
  - if: = fault == 'holder-crash'
    do:
      - say: c1 crashes without releasing the lock.
      - crash: c1
  - if: = fault == 'holder-pause'
    do:
      - say: c1 pauses for 18 s. It will then resume and complete its write.
      - pause: c1
      - wait: 18s
      - resume: c1
  - if: = fault startsWith 'holder-cut'
    do:
      - say: c1 is partitioned from every server but keeps working.
      - cut: c1
      - wait: "= fault == 'holder-cut' ? duration('20s') : duration('2s')"
      - say: The partition heals.
      - heal: c1
  - if: = fault in ['leader-crash', 'restart']
    do:
      - say: c1 is about to release the lock.
      - wait: 2.7s
  - if: = fault startsWith 'leader-crash'
    do:
      - say: A server that accepts writes fails permanently.
      - crash: leader
  - if: = fault startsWith 'restart'
    do:
      - say: All servers crash. They will restart a second later with the data they have on disk.
      - crash: every server
      - wait: 1s
      - restart: every server
  - if: = fault == 'clock-jump'
    do:
      - say: Every server's wall clock jumps forward by an hour.
      - jump clock: {node: every server, by: 1h}
  - until: ended
