script:
  - start: c1
  - until: settled
  - start: c2
  - until: settled
  - start: c3
  - until: settled
  - say: In this leader election, holding the lock makes c1 the leader of the application. c2 is next. This has nothing to do with the leader that ZooKeeper's servers elect among themselves.
    when: holders == ['c1'] and c2.waits
  - pause: c1
  - predict:
      ask: If c1 stays paused past its session timeout, how many clients will think they are the leader?
      choices: ["1", "2", "3"]
      answer: = max_holders
      because: c2 is elected when c1's session expires, but a paused client cannot find that out.
    when: holders == ['c1']
    finally: c1.expired_ms >= 0 and c2.acquired_ms >= 0
  - until: c2 holds
  - until: settled
  - conclude: c1 is unaware that c2 has replaced it as leader.
    when: c1.holds and c2.holds
  - resume: c1
  - until: ended
  - say: Until it reconnected, c1 could have acted as a second leader.
    when: not c1.holds and max_holders > 1
card:
  term: Leader election
  means: Clients choose one of their group to lead until it fails. The leader is the client that holds the lock, not the server that leads ZooKeeper's ensemble.
  saw: "clients acting as leader: {{max_holders}}, overlapping for {{overlap_ms * duration('1ms')}}"
