title: Ephemeral znodes (branch)
chapter: Holder failures
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#Ephemeral+Nodes"
  - "https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions"
text: |-
  A branch of the lesson crash-ephemeral:
  
  - 10.015 s: finish
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: queue
processes: 4
job:
  - acquire
  - hold
  - release
script:
  - start: c1
  - until: event 19
  - start: c2
  - until: event 40
  - start: c3
  - until: event 61
  - start: c4
  - until: event 98
  - wait: 1.004s
  - crash: c1
  - until: event 145
  - release: c2
  - until: event 166
  - release: c3
  - until: event 187
  - release: c4
  - until: event 201
  - say: "Lockstep plays the run out: each healthy client finishes its job in turn."
    report: true
expect:
  - max_holders == 1
  - session.expired == 1
  - acquired == ["c1","c2","c3","c4"]
