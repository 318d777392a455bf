title: Retrying after connection loss (branch)
chapter: Common recipe bugs
goal: See how a failed acquire can leave a znode that blocks the retry.
source:
  - https://github.com/samuel/go-zookeeper/issues/229
text: |-
  A branch of the lesson second-try:
  
  - 0.000 s: crash zk
  - 0.000 s: finish
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: go-zookeeper
processes: {c1: [{try: [acquire], else: [acquire]}, hold, release]}
job:
  - acquire
  - hold
  - release
script:
  - say: c1 will request the lock and retry once if the attempt fails.
  - crash: zk
  - start: c1
  - say: "Lockstep plays the run out: each healthy client finishes its job in turn."
    report: true
  - until: event 56
  - wait: 998ms
  - say: Nothing more happens by itself, so Lockstep ends a fault.
    report: true
  - restart: zk
  - until: event 72
  - release: c1
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1"]
