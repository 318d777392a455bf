script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock, and c2 is waiting for it.
    when: holders == ['c1'] and c2.waits
  - wait: 1s
  - say: Two of the three servers are about to crash.
    when: c1.holds
    finally: c1.released_ms >= 0
  - predict:
      ask: When will c2 get the lock?
      choices:
        now: immediately
        expiry: when c1's session expires
        quorum: when a second server returns
      answer: "= session.expired > 0 ? 'expiry' : c2.acquired_ms - c1.disconnected_ms > T ? 'quorum' : 'now'"
      because: Without a quorum there is no leader, so the servers can neither commit a write nor expire a session.
    when: c1.holds and c2.waits
    finally: c2.acquired_ms >= 0 and session.expired == 0
  - crash: zk3
  - crash: zk2
  - until: c1 disconnected
  - say: ZooKeeper needs a majority of its servers, called a quorum, so c1's release must wait.
    when: c1.holds
  - release: c1
  - wait: "= (timeout < tick * 2 ? tick * 2 : timeout) * 2"
  - say: "The outage has lasted {{(timeout > session_timeout ? timeout : session_timeout) * 2}}, yet no session has expired, although the session timeout is {{session_timeout}}."
    when: session.expired == 0 and c2.acquired_ms < 0
  - restart: zk2
  - until: c2 holds
  - release: c2
