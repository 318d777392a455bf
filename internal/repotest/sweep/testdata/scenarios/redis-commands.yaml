title: Lists, sets and transactions
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: |
  service = "redis"

  def take(my):
      subscribe("news")
      blpop("jobs", timeout = 1)
      blpop("jobs", timeout = 5)
      p = pipeline()
      p.watch("state")
      pause(1000)
      p.multi()
      p.set("state", "taken")
      catch("WatchError", p.execute)

  def give(my):
      sadd("members", "x")
      catch("ResponseError", incr, "members")
      publish("news", "hello")
      pause(2000)
      rpush("jobs", "job")
      pause(500)
      set("state", "given")
      print("done")
processes:
  a: [run: take]
  b: [wait: 100ms, run: give]
script: [start: all, until: ended]
