title: lost-reply
chapter: Tests
goal: A command whose reply is lost has run, and a lost request has not.
lock: |
  service = "redis"
  def acquire(my):
      first, second = attempt(incr, "n"), attempt(incr, "n")
      if first != LOST or second != LOST or incr("n") != 2:
          fail("wrong count")
  def release(my):
      pass
processes: [a]
world: {patience: 1m}
job: [acquire, release]
script: [drop request: a, drop reply: a, start: a]
expect: [a.phase == "done", requests.INCR == 3]
