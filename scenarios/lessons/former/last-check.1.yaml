script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - delay: {node: c1, from: account, by: 20s}
  - release: c1
  - wait: 1s
  - say: "{{fenced ? 'ZooKeeper numbers all its writes. Each token is the number of the write that created the znode, so c2 has a higher one. c1 has sent its write, which is still on its way when c1 loses the lock.' : 'c1 has checked that it holds the lock, and has sent its write. The write is still on its way when c1 loses the lock.'}}"
    when: "holders == ['c1'] and c2.waits and requests.exists == (fenced ? 4 : 2) and writes.accepted == 0"
  - predict:
      ask: c2 will get the lock and write 120 before c1's write of 150 arrives. What will the balance be in the end?
      choices: ["120", "150", "170"]
      answer: = account.holds
      because: The last write that the account accepts decides the balance.
    when: "holders == ['c1'] and c2.waits and requests.exists == (fenced ? 4 : 2) and writes.accepted == 0"
    finally: acquired == ['c1', 'c2'] and writes.accepted + writes.refused == 2
  - expire: c1
  - until: c2 holds
  - release: c2
  - until: c2 done
  - until: ended
  - conclude: "{{fenced or fixed ? \"The account rejected c1's late write, because c2's read had carried a higher token. The balance lacks c1's 50, but this time no deposit is lost: c1 gets an error instead of a confirmation, so it can try again.\" : \"c1's late write overwrote c2's deposit. The check was right when it ran, but the write came later.\"}}"
    when: "fenced or fixed ? writes.refused == 1 : writes.late == 1 and account.lost > 0"
