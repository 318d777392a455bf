title: A lock that keeps its state in a znode's data
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: |
  def acquire(my):
      create("flag", value = "free")
      while True:
          d, s, w = watch_data("flag")
          if d == "free":
              if catch("BadVersion", set, "flag", my.name, version = s.version):
                  return True
          else:
              wait(w)

  def release(my):
      set("flag", "free")
processes: 2
job: [acquire, hold: 1s, release]
script: [start: all, until: ended]
