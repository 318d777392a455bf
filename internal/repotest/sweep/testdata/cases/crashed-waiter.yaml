title: A crashed waiter holds up nobody
chapter: Mine
goal: Try it.
lock: queue
processes: 3
job: {hold: 20s}
script: [{repeat: 3, do: [start: next, until: settled]}, crash: c2, until: ended]
