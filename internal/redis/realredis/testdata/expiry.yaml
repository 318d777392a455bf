title: expiry
chapter: Tests
goal: The key of a crashed client expires, and the client can start again.
lock: redis
processes: [a, b]
world: {lease: 1s, patience: 1m}
job: [acquire, hold]
script: [start: a, until: a holds, crash: a, start: b, until: b holds, crash: b, restart: a, until: a holds, crash: a]
expect: ['acquired == ["a", "b", "a"]', session.expired == 3, b.acquired_ms >= 1000, max_holders == 1]
