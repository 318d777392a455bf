script:
  - say: "Two clients hold an election: one should become active, the other its standby."
  - predict:
      ask: c1 goes first, but its connection breaks briefly. c2 joins later. Which client becomes active?
      choices: [c1, c2, neither]
      answer: "= next_holder != '' ? next_holder : len(waiting) == 2 ? 'neither' : 'not yet'"
      because: "{{fixed ? 'The first request from c1 succeeded, and c1 finds that out after reconnecting.' : 'Each client concludes that another one is active.'}}"
    finally: "fixed ? c1.acquired_ms >= 0 : len(waiting) == 2"
  - drop reply: c1
  - start: c1
  - until: c1 disconnected
  - until: c1 connected
  - until: settled
  - start: c2
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 is active, and c2 is its standby.
        when: holders == ['c1'] and c2.waits
      - release: c1
      - until: c2 holds
      - release: c2
    else:
      - conclude: Both clients are healthy and connected, but they will stay on standby forever.
        when: "all([c1, c2], #.waits and #.view == 'connected')"
        finally: len(waiting) == 2
card:
  term: Standby
  means: A client that waits to take over from the active one. If every client is a standby, the service is down although nothing has crashed.
  saw: "clients that became active: {{len(acquired)}}, still on standby: {{len(waiting)}}"
  next: {fixed: true}
