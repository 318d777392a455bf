script:
  - start: c1
  - until: c1 holds
  - start: c2
  - wait: 1s
  - say: "c1 holds the lock and has read the account balance{{fenced ? ', using the fencing token that came with the lock' : ''}}. c2 is waiting."
    when: holders == ['c1'] and 'c2' in waiting
  - pause: c1
  - wait: = pause
  - predict:
      ask: During the pause, c2 acquired the lock and added 20. c1 now resumes and adds 50 to the 100 it read earlier. What will the balance be?
      choices: ["120", "150", "170"]
      answer: = account.holds
      because: "{{fenced ? 'The account rejects the write from c1 because its token is out of date.' : 'c1 writes 100 + 50, unaware that c2 has changed the balance.'}}"
    when: c2.acquired_ms >= 0 and account.holds == 120
    finally: "fenced ? writes.refused == 1 : writes.late == 1"
  - resume: c1
  - wait: 10ms
  - conclude: "{{fenced ? \"Rejecting a former holder's write is called fencing. It preserved c2's update, and c1 now knows it must start over.\" : \"c1 overwrote c2's update. Checking the connection is not enough, because a pause can follow the check. Fencing, which rejects writes from former holders, would have prevented this.\"}}"
    finally: "fenced ? writes.refused == 1 and account.lost == 0 : writes.late == 1 and account.lost > 0"
  - until: ended
