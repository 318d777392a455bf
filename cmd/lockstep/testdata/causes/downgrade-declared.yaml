title: A writer downgrades while another waits
lock: downgrade-declared.star
processes:
  c1: [acquire: write, hold, acquire: read, release: write, hold, release: read]
  c2: [acquire: write, hold, release: write]
script: [start: all]
