lock: fifo.star
processes: 2
job: [acquire, hold: 10ms, release]
script:
  - start: c1
  - take: {at: zk, from: c1}
  - take: {at: c1, from: zk}
  - take: {at: zk, from: c1}
  - take: {at: c1, from: zk}
  - start: c2
  - take: {at: zk, from: c2}
  - take: {at: c2, from: zk}
  - take: {at: zk, from: c2}
  - take: {at: c2, from: zk}
  - take: {at: zk, from: c2}
  - take: {at: c2, from: zk}
  - take: {at: zk, from: c2}
  - take: {at: c2, from: zk}
  - until: ended
