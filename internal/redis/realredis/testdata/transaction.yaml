title: transaction
chapter: Tests
goal: A transaction aborts if a watched key changes or the connection breaks.
lock: |
  service = "redis"
  def begin(my):
      my.pipe = pipeline()
      my.pipe.watch("k")
  def interfere(my):
      set("k", "other")
  def acquire(my):
      my.pipe.multi()
      my.pipe.set("k", "mine")
      my.pipe.rpush("list", "x", "y")
      my.pipe.sadd("set", "y", "x")
      my.pipe.zadd("sorted", {"x": 2.5, "y": 1})
      my.pipe.execute()
  def release(my):
      pass
processes:
  a: [{repeat: 3, do: [run: begin, wait, try: [acquire, release]]}]
  b: [run: interfere]
script:
  - start: a
  - until: settled
  - start: b
  - until: b done
  - go on: a
  - until: settled
  - disconnect: a
  - until: settled
  - go on: a
  - until: settled
  - expect: len(acquired) == 0
  - go on: a
expect: ['acquired == ["a"]']
