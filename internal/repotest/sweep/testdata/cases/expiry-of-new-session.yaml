# The second expiry is ordered while the reply that opens the new session is in transit.
lock: queue
world: {servers: 3, latency: 10ms, new_session: true}
processes: 1
script: [start: c1, until: c1 holds, expire: c1, wait: 115ms, expire: c1, wait: 1s]
