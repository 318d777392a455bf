title: A session expires during a server's pause
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: herd
processes: 2
script: [start: c1, until: c1 holds, start: c2, wait: 1s, crash: c1, pause: zk, wait: 20s, resume: zk, wait: 20s]
