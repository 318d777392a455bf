title: The next in line pauses
chapter: Mine
goal: Try it.
lock: queue
processes: 3
job: {hold: 1s}
script: [{repeat: 3, do: [start: next, until: settled]}, pause: c2, wait: 3s, resume: c2, until: ended]
