title: A reader waits for itself as a writer
lock: downgrade-declared.star
processes:
  c1: [acquire: read, acquire: write, release: write, release: read]
script: [start: all]
