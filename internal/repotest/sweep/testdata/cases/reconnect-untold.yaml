title: Every server restarts
chapter: Mine
goal: Try it.
lock: queue
world: {servers: 3}
processes: 3
job: {hold: 30s}
script:
  - repeat: 3
    do: [{start: next}, {until: settled}]
  - wait: 1s
  - crash: every server
  - wait: 20s
  - restart: every server
  - until: ended
