title: Futile reconnects
chapter: Mine
goal: See what happens.
lock: queue
world: {timeout: 1s}
processes: 2
job: {hold: 15s}
script: [{start: c1},{until: settled},{start: c2},{until: settled},{delay: {node: c1, by: 3s}},{wait: 30s}]
