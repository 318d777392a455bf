title: A reader comes back as a writer
lock: rw-mode-switch.star
processes:
  c1: [acquire: read, release: read, acquire: write, hold, release: write]
  c2: [acquire: read, hold, release: read]
script: [start: all]
