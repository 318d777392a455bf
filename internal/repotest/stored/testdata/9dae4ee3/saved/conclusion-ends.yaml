title: A conclusion that ends the lesson
tags: [leader election]
lock: queue
processes: 3
script:
  - start: all
  - until: settled
  - say: c1 is the leader.
  - release: c1
  - until: c2 holds
  - conclude: c2 is the leader now.
    when: c2.holds
    end: true
  - release: c2
  - until: c3 holds
expect:
  - c3 in holders
  - acquired == [c1, c2, c3]
