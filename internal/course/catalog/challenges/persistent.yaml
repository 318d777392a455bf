title: Lock everyone out
goal: Make a client wait forever. You may crash one client.
tags: [challenge, persistent znode, crash]
lock: persistent
clients: 2
faults: {crash: 1}
conclude: A persistent znode outlives its creator's session, so nobody ever deletes it.
lesson: crash-persistent
