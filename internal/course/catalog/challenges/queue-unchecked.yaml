title: Wake the wrong client
goal: Make two clients hold the lock at once. You may crash one client.
tags: [challenge, predecessor, crash]
lock: queue-unchecked
clients: 3
faults: {crash: 1}
conclude: A predecessor can leave without ever holding the lock. Its successor must list the children again.
lesson: predecessor-died
