title: Break the queue lock
goal: Make two clients think that they hold the lock. You may expire one session.
tags: [challenge, session expiry, fencing token]
lock: queue
clients: 2
faults: {expiry: 1}
conclude: A client learns of its expiry too late. No lock that survives a crash can prevent that, so the protected resource must refuse late writes.
lesson: gc-pause
