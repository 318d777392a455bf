title: A restart forgets the latest renewal
chapter: Mine
goal: The key expires at the time that its first write set.
lock: redisson
world: {lease: 3s, disk: everysec}
processes:
  a: [wait: 500ms, acquire, hold, release]
script: [start: a, wait: 1700ms, crash: a, crash: redis, restart: redis, wait: 3s]
