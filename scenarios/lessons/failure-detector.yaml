title: Failure detection
chapter: Beyond locks
goal: See how long it takes to detect a crash, and why a paused client looks like a crashed one.
tags: [failure detection, cluster membership, heartbeat, session expiry, false suspicion, liveness, keepalive, health check]
questions:
  - How does ZooKeeper detect that a client is dead?
  - What session timeout should I choose?
  - Why was a healthy worker reported as dead?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_outOfTheBox
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions
text: |
  Two workers register by creating **ephemeral** znodes. A monitor, m, sets a child watch so that it
  is notified when a worker disappears.

  w1 crashes. A closed connection does not end a session, so the server waits for the session
  timeout before it expires the session.

  w2 merely pauses for {{pause}}, as in a long garbage collection, but its heartbeats stop too.
  **A timeout cannot distinguish a crashed client from a paused one.** A shorter timeout detects
  crashes sooner but raises more false alarms.
params:
  timeout: {default: 6s, min: 4s, max: 40s, about: session timeout requested by the clients}
  pause: {default: 10s, min: 1s, max: 1m, about: how long w2 pauses}
world:
  timeout: = timeout
lock: |
  """Workers that register themselves, and a monitor that watches them."""

  def work(my):
      create("worker-" + my.name, EPHEMERAL)          # deleted when the session expires

  def monitor(my):
      while True:
          my.there, changed = watch_children()
          wait(changed)
processes:
  m: [run: monitor]
  w1: [run: work, wait]
  w2: [run: work, wait]
script:
  - start: [w1, w2]
  - until: settled
  - start: m
  - until: settled
  - say: "m is a failure detector: it is notified if w1's or w2's znode is deleted."
    when: m.waits
  - crash: w1
  - until: ended
  - say: Garbage collection can stop even a healthy worker, in this case for {{pause}}.
    when: w2.view == 'connected'
  - pause: w2
  - predict:
      ask: What will m see just before w2 resumes?
      choices:
        present: w2 is still registered
        missing: w2 has disappeared
      answer: "= w2.expired_ms >= 0 ? 'missing' : 'present'"
      because: At each check, the server expires every session that has been silent for over {{session_timeout}}, whatever the cause.
    when: w1.expired_ms >= 0 and w2.expired_ms < 0
  - wait: = pause
  - if: = pause >= session_timeout + duration('2s')
    do:
      - conclude: This is a false alarm. w2 is only paused, but m cannot tell it from w1, which crashed. When w2 resumes, it must register again.
        when: w1.crashed and not w2.crashed and w2.expired_ms >= 0
        end: true
    else:
      - conclude: The pause is over. w2 keeps its znode only if it reaches the server before its session expires.
        when: not w2.crashed and w2.expired_ms < 0
  - resume: w2
  - until: ended
  - if: = pause < session_timeout + duration('2s')
    do:
      - conclude: w2 was back in time, so m saw only the real crash. A longer timeout tolerates longer pauses, but detects a crash later.
        when: w1.expired_ms >= 0 and w2.expired_ms < 0 and w2.view == 'connected'
        end: true
expect:
  - w1.expired_ms - w1.last_heard_ms > T - slack
  - w1.expired_ms - w1.last_heard_ms <= latest_expiry + slack
card:
  term: Failure detector
  means: A component that suspects a client has crashed when its heartbeats stop. A shorter timeout detects crashes sooner but raises more false alarms.
  result: "{{w2.expired_ms >= 0 ? 'w2 only paused, but lost its session just like w1, which crashed.' : 'Only w1, which crashed, lost its session.'}}"
  saw: "timeout {{T / 1000}}s: crash detected after {{round((w1.expired_ms - w1.crashed_ms) / 1000)}} s (including the wait for the server's next check), false alarms {{session.expired - 1}}"
  when: w1.crashed_ms >= 0 and w1.expired_ms >= 0
  try: {timeout: 20s}
