script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - delay: {node: c1, from: account, by: 20s}
  - if: = fenced
    do:
      - say: ZooKeeper numbers all its writes. c1's token is the number of the write that created lock-0, its czxid. The next holder's will be higher.
        when: holders == ['c1'] and c2.waits
    else:
      - say: c1 has read a balance of 100, and wants to add 50. To be safe, it first checks that it still holds the lock.
        when: holders == ['c1'] and c2.waits
  - release: c1
  - wait: 1s
  - predict:
      ask: Before c1's write of 150 arrives, c1 will lose the lock and c2 will write 120. What will the balance be in the end?
      choices: ["120", "150", "170"]
      answer: = account.holds
      because: The last write that the account accepts decides the balance.
    when: "holders == ['c1'] and c2.waits and requests.exists == (fenced ? 4 : 2) and writes.accepted == 0"
    finally: acquired == ['c1', 'c2'] and writes.accepted + writes.refused == 2
  - expire: c1
  - until: c2 holds
  - if: = fenced or fixed
    do:
      - wait: 10ms
      - say: c2's read carried its higher token, so the account has raised its max token. It now rejects any lower one.
        when: c2.holds and c1.expired_ms >= 0 and writes.accepted == 0
  - release: c2
  - until: c2 done
  - wait: 18s
  - say: c1 cannot take back a write that it has sent, so it becomes a late write.
    when: c1.expired_ms >= 0 and writes.accepted == 1 and writes.refused == 0
    finally: writes.late + writes.refused == 1
  - wait: 2s
  - conclude: "{{fenced or fixed ? \"The token did what the check could not. No deposit is lost: c1 will get an error instead of a confirmation, so it can try again.\" : \"The check was right when it ran, but the write arrived later. Only the account could have stopped it.\"}}"
    when: "fenced or fixed ? writes.refused == 1 : writes.late == 1 and account.lost > 0"
    end: true
  - until: ended
