title: Redlock without a majority
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: redlock
world: {servers: 3}
processes: [a]
script: [start: a, until: a holds, crash: r1, wait: 1s, crash: r2, wait: 1s, cut: a, release: a, wait: 2s]
