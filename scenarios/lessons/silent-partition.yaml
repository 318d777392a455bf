title: Working while disconnected
chapter: Holder failures
goal: See when it helps to stop working after a disconnection, and why that is not enough.
tags: [partition, session expiry, two holders, suspended]
questions:
  - Do I still hold the lock while I am disconnected?
  - What should I do when Curator's connection state is SUSPENDED or LOST?
  - Is it enough to stop working when I am disconnected?
source:
  - https://issues.apache.org/jira/browse/CURATOR-460
  - https://github.com/apache/curator/blob/apache-curator-5.4.0/curator-framework/src/main/java/org/apache/curator/framework/state/ConnectionState.java
  - https://github.com/python-zk/kazoo/blob/2.8.0/docs/basic_usage.rst
  - https://github.com/python-zk/kazoo/blob/2.8.0/kazoo/protocol/connection.py
text: |
  c1 holds the lock when a partition cuts it off from every server. No server can notify c1 that its
  session has expired. c1 knows only that it is **disconnected**, which the Java client and
  go-zookeeper detect after two thirds of the session timeout, T. Python's kazoo restarts its timer
  with every request that it sends, so a busy kazoo client can still report a connection after it
  has lost the lock.

  In this partition, c1 can stop working before the lock passes to another client:

  - The server expires the session no earlier than T after c1's last message.
  - c1 detects the disconnection 2/3 T after the server's last message. If it stops within another
    **1/3 T**, less the network delay, it stops in time.
  - If c1 waits for **another full T**, it stops at 5/3 T, and two clients act as the holder for up
    to 2/3 T. By default, Apache Curator waits up to this long after SUSPENDED before it reports
    LOST, so a holder should stop at SUSPENDED.

  With `fixed=true`, c1 stops in time. With `tolerate=0`, it keeps working for as long as the
  partition lasts.

  **Stopping only narrows the window.** A follower that is cut off from the leader still answers
  heartbeats for a while, so its client can lose the lock before it is disconnected (see
  `stale-read`). A paused holder cannot stop at all. The protected resource still needs fencing
  tokens (see `gc-pause`).
params:
  fixed: {default: false, about: stop working a third of the session timeout after disconnecting}
  tolerate: {default: 100, min: 0, max: 200, about: "how long a disconnected holder keeps working, as a percentage of the session timeout; 0 means forever"}
  timeout: {default: 30s, min: 8s, max: 40s, about: session timeout requested by the clients}
processes: 2
world:
  tick: 2s
  timeout: = timeout
lock: queue
job:
  step_back: "= fixed ? timeout * 33 / 100 : tolerate == 0 ? 'never' : timeout * tolerate / 100"
script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock, and c2 is waiting for it.
    when: holders == ['c1'] and c2.waits
  - wait: = timeout / 2
  - cut: c1
  - until: c1 disconnected
  - if: = tolerate == 0 and not fixed
    do:
      - say: Curator and kazoo call this state suspended. c1 ignores it, and keeps working.
        when: c1.holds and c1.view == 'disconnected'
    else:
      - say: "Curator and kazoo call this state suspended. c1 will work for another {{timeout * (fixed ? 33 : tolerate) / 100}}, and then stop."
        when: c1.holds and c1.view == 'disconnected'
  - predict:
      ask: c1 keeps working for now. How many clients will think they hold the lock at the same time?
      choices: ["1", "2"]
      answer: = max_holders
      because: The lock passes to c2 when c1's session expires. The two overlap unless c1 has stopped by then.
    when: c1.holds and c2.waits
    finally: c2.acquired_ms >= 0
  - until: c2 holds
  - conclude: "{{fixed ? 'c1 stopped in time, so c2 is the only holder.' : 'The server cannot warn a suspended holder, so the holder must stop by itself before its session can expire.'}}"
    when: c2.holds and (not fixed or violations == 0)
    end: true
  - wait: = timeout
  - release: c2
  - until: c2 done
  - heal: c1
  - until: c1 expired
expect:
  - "max_holders == 1 or not fixed and (tolerate == 0 or tolerate > 33)"
  - max_holders == 2 or fixed or tolerate > 0 and T * (67 + tolerate) / 100 <= latest_expiry + slack
  - acquired == ["c1", "c2"]
  - c1.expired_ms - c1.last_heard_ms > T - slack
  - c1.phase == "failed"
  - c1.told_expired_ms > c2.acquired_ms
card:
  term: Suspended
  means: The state of a disconnected client, which may already have lost its session and its lock. Stopping work in this state makes two holders less likely, but not impossible.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true}
