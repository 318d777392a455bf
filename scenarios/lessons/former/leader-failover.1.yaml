script:
  - repeat: = n
    do:
      - start: next
      - until: settled
  - say: "{{servers > 1 ? 'Each create succeeded only after a majority of the servers had stored its znode.' : 'Each create succeeded only after the server had stored its znode.'}}"
    when: holders == ['c1'] and len(waiting) == n - 1
  - wait: 1s
  - say: "{{servers > 1 ? 'Every write goes through the leader, so it is the worst server to lose.' : 'A single server has no replacement.'}}"
  - crash: leader
  - until: c1 disconnected
  - say: c1 has lost its connection but not its session.
    when: c1.holds and c1.expired_ms < 0
  - release: c1
  - predict:
      ask: "{{servers > 1 ? 'Once there is a leader again' : 'Once the server is back'}}, which client gets the lock next?"
      choices:
        none: no client
        c1: c1
        c2: c2
        c3: c3
      answer: "= len(acquired) > 1 ? acquired[1] : 'none'"
      because: "{{servers > 1 ? 'A majority of the servers' : 'The server'}} has the queue on disk, so every client keeps its position."
    when: len(acquired) == 1
    finally: len(acquired) > 1 and acquired[1] == 'c2'
  - wait: 500ms
  - say: "{{servers > 2 ? 'An ensemble needs only a majority, so it does not have to wait for a crashed server.' : 'With fewer than three servers, the clients must wait for a crashed one to return.'}}"
  - restart: leader
  - until: c2 holds
  - conclude: "{{servers > 2 ? 'The servers elected a leader. Such a failover delays the waiters, but a client that reconnects in time keeps its place.' : 'A restart delays the waiters, but a client that reconnects in time keeps its place.'}}"
    when: holders == ['c2']
  - until: settled
  - repeat: = n - 1
    do:
      - release: holder
      - until: settled
