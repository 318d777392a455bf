# B waits without a znode, which must not disturb the order of the others in the queue pane.
lock: queue-unseen
world: {timeout: 4s, servers: 3, new_session: true}
processes: [A, B, C, D]
job: {rounds: 2, hold: 8s, give_up: never, writes: false}
script: [start: A, until: settled, start: B, wait: 1s, start: C, start: D, wait: 2s, cut: zk2, expire: B, wait: 5s, until: ended]
