title: A reader queues behind a crashed writer
chapter: Mine
goal: Try it.
lock: readwrite
processes:
  a: [acquire: read, hold: 15s, release: read]
  b: [acquire: read, hold: 15s, release: read]
  w: [acquire: write, hold: 1s, release: write]
  c: [acquire: read, hold: 1s, release: read]
script:
  - repeat: 4
    do: [{start: next}, {until: settled}]
  - wait: 1s
  - crash: w
  - until: ended
