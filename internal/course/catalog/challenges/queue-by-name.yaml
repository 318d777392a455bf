title: Jump the queue
goal: Make two clients hold the lock at once, only by choosing who moves next.
tags: [challenge, sorting, mutual exclusion]
lock: queue-by-name
clients: 2
conclude: The lock sorts by name, so c1's znode comes first even if it was created last.
lesson: sorted-by-name
