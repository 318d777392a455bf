# The session expires before the restarted process has opened its own.
lock: queue
world: {servers: 3}
processes: 2
script: [start: c1, until: c1 holds, start: c2, until: settled, crash: c1, wait: 500ms, restart: c1, expire: c1, until: c2 holds]
