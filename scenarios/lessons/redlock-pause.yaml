title: Redlock and process pauses
chapter: Redlock
goal: See what happens when a client pauses while it is acquiring the lock.
tags: [redis, redlock, pause, two holders]
questions:
  - Is Redlock safe?
  - Why does Kleppmann say that a pause breaks Redlock?
source: https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
text: |
  c1 sets its Redlock key on all five Redis masters, but **pauses** before it reads the last reply.
  The keys expire, and c2 acquires the lock. When c1 resumes, it reads the reply and thinks it holds
  the lock too, because this faulty variant does not check the elapsed time.

  With `fixed=true`, c1 checks the elapsed time, as Redlock requires, and discards the expired
  attempt. This protects against a pause **before** the check.

  With `fixed=true` and `when=after`, c1 pauses just after the check. No client-side check can
  prevent that case, whichever lock service is used.
params:
  fixed: {default: false, about: check the elapsed time after acquiring}
  when: {default: before, oneof: [before, after], about: whether c1 pauses before or after the acquire returns}
processes: 2
world:
  latency: 100ms
  patience: 1s
lock: "= fixed ? 'redlock' : 'redlock-unchecked'"
job:
  give_up: 60s
script:
  - start: c1
  - if: = when == 'before'
    do:
      - wait: 950ms
      - say: "Four masters have confirmed c1's key, and the fifth reply is in flight. {{fixed ? 'Redlock checks the elapsed time after the last reply.' : 'Redlock checks the elapsed time after the last reply, but this faulty variant does not.'}}"
        when: "'c1' in waiting"
    else:
      - until: c1 holds
      - say: c1 has acquired the lock and is about to start its work.
        when: c1.holds
  - pause: c1
  - wait: 11s
  - start: c2
  - until: c2 holds
  - predict:
      ask: "{{when == 'before' ? 'c1 is about to resume and read the OK that r5 sent 12 seconds ago. How many clients will think they hold the lock?' : 'c1 is about to resume its work. How many clients will then think they hold the lock?'}}"
      choices: ["1", "2"]
      answer: = max_holders
      because: c1 can detect the pause only if it checks the clock afterward.
    when: c2.holds
  - resume: c1
  - wait: 2s
  - if: = when == 'before'
    do:
      - conclude: "{{fixed ? 'c1 checked the elapsed time after the process pause, and discarded its five outdated votes.' : 'All five votes date from before the process pause, and their keys have expired. The real Redlock would have discarded them, but this faulty variant skips its check of the elapsed time.'}}"
        when: c2.holds and c1.holds == not fixed
        end: true
    else:
      - conclude: A process pause can come after any check that the client makes. Only the protected resource can reject c1's late work.
        when: c1.holds and c2.holds
        end: true
  - release: c2
  - until: c1 holds
  - wait: 1s
  - release: c1
expect:
  - "max_holders == (fixed and when == 'before' ? 1 : 2)"
card:
  term: Process pause
  means: A period in which a process does not run, such as during garbage collection. It can outlast a lease without the process noticing.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true, when: "= fixed ? 'after' : 'before'"}
