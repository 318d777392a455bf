title: Miss the wakeup
goal: Make a client wait forever, only by choosing who moves next.
tags: [challenge, watch, race]
lock: queue-unseen
clients: 2
conclude: The predecessor can leave between getChildren and exists. The lock must check what exists returns.
lesson: gone-before-watch
