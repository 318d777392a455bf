title: expiry-while-down
chapter: Tests
goal: A key on disk expires exactly once if its TTL elapses while the server is down.
lock: redis
processes: [a]
world: {lease: 1s, disk: always}
script: [start: a, until: a holds, crash: a, crash: redis, wait: 1100ms, restart: redis]
expect: [session.expired == 1]
