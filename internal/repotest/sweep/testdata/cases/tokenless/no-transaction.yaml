title: No transaction
chapter: Mine
goal: Try my lock.
lock: no-transaction.star
processes: 2
job: {hold: 1s, writes: true}
script: [start: c1, wait: 300ms, start: c2, until: ended]
