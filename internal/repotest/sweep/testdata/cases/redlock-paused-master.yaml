title: A master pauses under the holder
chapter: Mine
goal: Try it.
lock: redlock
processes: 1
job: {hold: 2s}
script: [start: c1, until: c1 holds, pause: r2, pause: r4, until: ended]
