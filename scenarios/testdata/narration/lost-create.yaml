title: A lost reply to create
chapter: Class
goal: Recover a znode by its name.
lock: queue-marked
processes: 2
job: {hold: 3s}
script: [start: c1, until: c1 holds, drop reply: c2, start: c2, until: ended]
