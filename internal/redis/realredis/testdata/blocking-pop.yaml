title: blocking-pop
chapter: Tests
goal: BLPOP outlasts the request timeout and serves the surviving clients in order.
lock: |
  service = "redis"
  def acquire(my):
      if not setnx("created", "1"):
          blpop("permits", 0)
  def release(my):
      rpush("permits", "permit")
processes: [a, b, c, d]
world: {patience: 50ms}
script:
  - {repeat: 4, do: [start: next, until: settled]}
  - expect: waiting == ["b", "c", "d"]
  - crash: b
  - wait: 100ms
  - {repeat: 3, do: [release: holder, until: settled]}
expect: ['acquired == ["a", "c", "d"]', max_holders == 1]
