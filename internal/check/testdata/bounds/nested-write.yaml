title: Nested write
chapter: Tests
goal: Keep readers out until the outer write lock is released.
lock: redis-readwrite
processes:
  writer: [acquire: write, acquire: write, release: write, hold, release: write]
  reader: [acquire: read, hold, release: read]
script:
  - start: [writer, reader]
