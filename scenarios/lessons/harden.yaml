title: Harden your lock
chapter: Your own lock
goal: Take your fair lock through a lost connection, an operator's write and an expiry.
tags: [exercise, fair lock, fencing token, session expiry]
questions:
  - What does my own lock still get wrong?
source: https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
text: |
  The lock in this run is fair and survives a crash, but it cannot protect an account from a holder
  whose session has expired.

  Continue with your answer to the exercise `own-lock`, or with its solution. Lockstep repeats its
  five stages and adds three: a lost request or connection, an operator's write to the holder's
  znode, and a fencing token under an expiry and a leader election.
processes: 2
lock: queue-complete.star
job: {writes: true}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - wait: 1s
  - say: Your task is to add a fencing token to your lock. Here c1 holds the lock and has read the balance, 100. It will add 50, and c2 will add 20.
    when: holders == ['c1'] and 'c2' in waiting
  - pause: c1
  - until: c2 holds
  - release: c2
  - until: c2 done
  - say: c1 paused for so long that its session expired. c2 got the lock and added 20.
    when: account.holds == 120
  - predict:
      ask: c1 now resumes and adds 50 to the 100 that it read. What will the balance be?
      choices: ["120", "150", "170"]
      answer: = account.holds
      because: c1 does not know of c2's deposit, so its write is 150. The balance stays 120 only if the account rejects that write.
    when: account.holds == 120
    finally: writes.late + writes.refused == 1
  - release: c1
  - resume: c1
  - wait: 10ms
  - conclude: c1 writes after it has lost the lock. Without a fencing token, it overwrites c2's deposit. With one, the account rejects the write.
    when: writes.late + writes.refused == 1
  - until: ended
expect:
  - max_holders == 2
card:
  term: Fencing token
  means: A number that is higher for each new holder, so that the protected resource can reject a former one.
  saw: "rejected writes: {{writes.refused}}, amount lost: {{account.lost}}"
mend:
  ask: Make your fair lock pass three more stages. For the last one, store a fencing token in `my.fence` before `acquire` returns. Faults can coincide.
  continues: own-lock
  solution: queue-hardened-czxid.star
  combined:
    except: [expire]  # it can happen in every state, and would use up the search before two messages are lost
    election: true
  stages:
    - name: A lost request or connection
      hints:
        - The connection can break at any moment, even while a request is on its way, and the client keeps its session. What happens to the `delete` in `release` or in `give_up`?
        - A znode that is not deleted blocks the queue for as long as its session lasts. `surely(delete, name)` waits for a connection, and repeats the request until the server replies.
        - Delete with `surely` in `release` and in `give_up`. In `give_up`, look for your mark in `retry(children)`, because `my.place` may be `LOST`. If `create` returns `LOST` and you find no znode with your mark, create one again with the same mark and mode.
      properties:
        - progress:
            job: [{try: [acquire], else: [acquire]}, hold, release, wait]
            breaks: {drop request: 1}
        - progress: {processes: 3, breaks: {disconnect: 1}}
        - progress:
            job: [{try: [acquire], else: [acquire]}, hold, release, wait]
            breaks: {disconnect: 1}
    - name: An operator's write
      hints:
        - An operator writes to the holder's znode. The znode stays, but which watches fire?
        - A watch also fires when the znode's data is set, so a wakeup does not mean that your predecessor is gone. A write also changes the znode's version.
        - After every `wait`, call `children()` again, and set a new watch unless your znode is first. Pass no version to `delete`.
      properties:
        - operator-write: {processes: 3}
    - name: A fencing token
      hints:
        - The client sends `my.fence` with each read and write. The account rejects a token lower than one it has seen, so each holder needs a higher one than the last, even after a leader election.
        - A constant or a client's own counter cannot order different clients. Which number in a znode's stat is higher for every znode that is created later?
        - 'Before `acquire` returns, add three lines: `znode = exists(my.place)`, then `if not znode: fail("its znode was deleted")`, then `my.fence = znode.czxid`. Here `my.place` is the name of your znode.'
      properties:
        - fencing: {breaks: {expire: 1}}
        - fencing:                      # a client returns, and all ten digits of the sequence number change
            processes: {c1: {writes: true, rounds: 2}, c2: {writes: true}}
            tree: {/lock: {next: 999999998}}
            breaks: {expire: 1}
        - operator-write: {job: {writes: true}}
