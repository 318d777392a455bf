title: A crash between two writes
chapter: Holder failures
goal: See what the next holder finds when a holder crashes halfway through its work.
text: |
  The account starts at 100. c1's job is to add 50 twice, but it crashes after the first write.
  ZooKeeper deletes c1's znode when its session expires. It knows nothing about the account, so c2
  finds the work half done. The balance matches the one write that was made, but not the job.
processes:
  c1: [acquire, read, write, hold, write, release]
  c2: [acquire, read, release]
lock: queue
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - crash: c1
  - until: c2 done
expect:
  - acquired == ["c1", "c2"]
  - writes.accepted == 1
  - account.holds == 150
