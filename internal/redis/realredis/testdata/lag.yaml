title: lag
chapter: Tests
goal: WAIT takes as long as the replication lag, and an empty master empties its replica.
lock: redis-wait
processes: [a, b]
world: {servers: 2, sentinels: 0, lag: 300ms, lease: 10m}
script: [wait: 100ms, start: a, until: a holds, crash: r1, restart: r1, start: b, until: b holds, crash: a, release: b]
expect: [a.acquired_ms >= 400, max_holders == 2]
