title: Miss the wakeup
goal: Make a client wait forever, only by choosing who moves next.
tags: [challenge, watch, race]
lock: queue-unseen
clients: 2
conclude: The predecessor can leave between children() and watch(). The lock must check what watch() returns.
lesson: gone-before-watch
