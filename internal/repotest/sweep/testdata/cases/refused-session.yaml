title: Refused session
chapter: Mine
goal: See what happens.
lock: queue-marked
world: {servers: 5}
processes: 3
job: {hold: 4s, step_back: 1s}
script: [{start: all},{until: settled},{cut: leader},{wait: 15s},{heal: leader},{until: ended}]
