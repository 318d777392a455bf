title: Stale znodes after a restart
chapter: Holder failures
goal: See why a restarted client must not reuse the znode from its previous session.
tags: [restart, session, ephemeral, two holders, graceful shutdown, SIGTERM, shutdown hook]
questions:
  - Why does my old ephemeral node still exist after a restart?
  - Why does my ephemeral node disappear shortly after a restart?
  - Should a client close its session on SIGTERM, for a graceful shutdown?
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
  - say: "{{fixed ? 'c1 holds the lock. In this recipe, a client that starts always creates a new znode.' : 'c1 holds the lock. In this recipe, a client that starts reuses any znode that has its name.'}}"
    when: holders == ['c1'] and c2.waits
  - wait: 1s
  - if: = orderly
    do:
      - say: An orderly shutdown ends the session without waiting for its timeout.
        when: c1.view == 'connected'
      - close: c1
      - wait: 10ms
  - crash: c1
  - wait: 1s
  - predict:
      ask: c1 is about to restart. What will it conclude about the lock?
      choices:
        holds: it still holds the lock
        waits: it must wait
      answer: "= c1.holds and not c1.crashed ? 'holds' : 'waits'"
      because: "{{orderly ? 'Closing the session deleted the old znode, so c1 joins the queue behind c2.' : \"An ephemeral znode belongs to a session, and c1 now has a new one. A recipe that checks only the znode's name misses the difference.\"}}"
    when: c1.crashed
    finally: "max_holders == (fixed or orderly ? 1 : 2)"
  - restart: c1
  - if: = fixed or orderly
    do:
      - until: c1 waits
    else:
      - until: c1 holds
  - if: = orderly
    do:
      - until: c2 holds
      - conclude: c1 left no stale znode, so c2 did not have to wait for a timeout.
        when: holders == ['c2'] and session.expired == 0
        end: true
    else:
      - conclude: The first znode is a stale znode. c1's heartbeats now renew only its new session, so the old one keeps running out.
        when: c1.view == 'connected' and c1.expired_ms < 0
      - until: c2 holds
      - conclude: "{{fixed ? 'c1 did not rely on the stale znode, so its deletion did no harm.' : 'c1 is connected, yet it has lost the lock. A client may rely only on a znode of its current session.'}}"
        when: "c2.holds and (fixed ? c1.waits : c1.holds and c1.view == 'connected')"
        end: true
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
    - Always create a new znode instead of reusing one, as the queue recipe does.
  solution: queue
  properties:
    - recovery
    - recovery: {processes: [zoe, c10, c1], breaks: {restart: 1}}
    - recovery: {processes: [kim, al], breaks: {crash: 1}}
    - reuse
