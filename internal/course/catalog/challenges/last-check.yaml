title: Beat the check
goal: Make a deposit vanish, despite the check. You may expire one session.
tags: [challenge, session expiry, fencing token, lost update]
lock: queue-asking
clients: 2
job: [acquire, read, write, hold, release]
faults: {expiry: 1}
conclude: The session expired after the check. Another check would not help, because it can expire after that one too.
lesson: gc-pause
