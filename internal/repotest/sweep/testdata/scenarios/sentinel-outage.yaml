title: Sentinels without a replica
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: redis
world: {servers: 2, down_after: 2s, lease: 20s, disk: always}
processes: [a]
script: [start: a, until: a holds, wait: 1s, crash: r1, crash: r2, wait: 6s, restart: r1, wait: 20s]
