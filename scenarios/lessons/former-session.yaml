title: Stale znodes after a restart
chapter: Holder failures
goal: See why a restarted client must not reuse the znode from its previous session.
tags: [restart, session, ephemeral, two holders]
questions:
  - Why does my old ephemeral node still exist after a restart?
  - Why does my ephemeral node disappear shortly after a restart?
source: https://issues.apache.org/jira/browse/CURATOR-604
text: |
  c1 holds the lock, crashes and restarts a second later. Its old znode **still exists**, because
  the session that created it has not expired yet.

  c1 finds a znode with its own name, assumes it holds the lock and resumes work. When the old
  session expires, the server deletes the znode and c2 acquires the lock. c1 is not notified.

  With `fixed=true`, c1 ignores the old znode and creates a new one, which puts it behind c2 in the
  queue. With `orderly=true`, c1 closes its session before it exits, so the server deletes the old
  znode immediately.
params:
  fixed: {default: false, about: use only a znode created in the current session}
  orderly: {default: false, about: close the session before exiting}
  timeout: {default: 6s, min: 4s, max: 40s, about: session timeout requested by the clients}
processes: 2
world:
  timeout: = timeout
lock: "= fixed ? 'queue' : 'queue-reclaimed'"
script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock, and c2 is waiting for it.
    when: holders == ['c1'] and c2.waits
  - wait: 1s
  - if: = orderly
    do:
      - say: An orderly shutdown ends the session without waiting for its timeout.
        when: c1.view == 'connected'
      - close: c1
      - wait: 10ms
    else:
      - say: A process can fail while it holds the lock.
        when: c1.holds
        finally: c1.crashed_ms >= 0
  - crash: c1
  - wait: 1s
  - predict:
      ask: c1 is about to restart. What will it conclude about the lock?
      choices:
        holds: it still holds the lock
        waits: it must wait
      answer: "= max_holders == 2 ? 'holds' : 'waits'"
      because: "{{orderly ? 'Closing the session deleted the old znode, so c1 joins the queue behind c2.' : \"An ephemeral znode belongs to a session, and c1 now has a new one. A recipe that checks only the znode's name misses the difference.\"}}"
    when: c1.crashed
    finally: "max_holders == (fixed or orderly ? 1 : 2)"
  - say: A new process replaces it.
    when: c1.crashed
  - restart: c1
  - wait: 100ms
  - if: = not orderly
    do:
      - say: c1 has a new session, but its old session's znode remains. This is a stale znode.
        when: c1.view == 'connected' and c1.expired_ms < 0
  - until: c2 holds
  - wait: 1s
  - release: c2
  - until: c2 done
  - until: c1 holds
  - release: c1
expect:
  - "max_holders == (fixed or orderly ? 1 : 2)"
  - "c2.acquired_ms - c1.crashed_ms < 1000 == orderly"
card:
  term: Stale znode
  means: An ephemeral znode left by a crashed client. It remains until the old session expires, even if the client has restarted.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true}
mend:
  ask: Fix the lock so that a restarted client gets it again, but relies only on a znode from its current session. A client may also crash and never return.
  breaks: {restart: 1}
  hints:
    - Which session owns the znode that c1 finds after it restarts?
    - The old session owns it. When that session expires, the znode is deleted and another client gets the lock.
    - Always create a new znode instead of reusing one, as the `queue` recipe does.
  solution: queue
  properties:
    - recovery
    - recovery: {processes: [zoe, c10, c1], breaks: {restart: 1}}
    - recovery: {processes: [kim, al], breaks: {crash: 1}}
    - reuse
