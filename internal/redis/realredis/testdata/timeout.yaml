title: timeout
chapter: Tests
goal: A request to a paused server times out, and still runs later.
lock: |
  service = "redis"
  def acquire(my):
      if incr("n") != 2:
          fail("wrong count")
  def release(my):
      pass
processes: [a, b]
world: {patience: 300ms}
job: [acquire, release]
script: [pause: redis, start: a, until: a failed, resume: redis, {delay: {node: b, by: 100ms}}, start: b]
expect: ['acquired == ["b"]', b.acquired_ms >= 500]
