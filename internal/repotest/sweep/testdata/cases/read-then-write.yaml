title: Read then write
chapter: Mine
goal: Try my lock.
lock: read-then-write.star
processes: 2
job: {hold: 1s, writes: true}
script: [start: all, until: ended]
