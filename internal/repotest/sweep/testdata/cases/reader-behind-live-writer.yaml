title: A reader gives up behind a waiting writer
chapter: Mine
goal: Try it.
lock: readwrite
processes:
  a: [acquire: read, hold: 5s, release: read]
  w: [acquire: write, hold: 1s, release: write]
  c: [acquire: {mode: read, within: 2s}]
script: [{repeat: 3, do: [start: next, until: settled]}, until: ended]
