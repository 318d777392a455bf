title: Reads and writes without a lock
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: |
  def work(my):
      exists("missing")
      create("config", PERSISTENT)
      set("config", "")
      get("config")
      pause(1000)
      create("item-0000000002", PERSISTENT)
      catch("NodeExists", create, "item-", PERSISTENT_SEQUENTIAL)
processes:
  a: [run: work]
script: [start: all, until: ended]
