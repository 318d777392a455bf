title: ZooKeeper operations
chapter: Tests
goal: The built-ins return the same results in the simulator and on real servers.
processes:
  c1: [run: data, run: multi, run: watches, run: closing]
  c2: [run: connection]
  c3: [run: losing]
lock: |
  def same(got, want):
      if got != want:
          fail("got %s, want %s" % (got, want))

  def data(my):
      same(create("a/b/x", "one", ephemeral = True, makepath = True), "x")
      value, stat = get("a/b/x", stat = True)
      same((value, stat.version, stat.dataLength, stat.ephemeralOwner), ("one", 0, 3, session_id()))
      same(catch("NodeExists", create, "a/b/x", PERSISTENT), "NodeExists")
      same(catch("NoChildrenForEphemerals", create, "a/b/x/y/z", parents = True), "NoChildrenForEphemerals")
      after = set(path = "a/b/x", value = "two", version = 0)
      same((after.version, after.mzxid > after.czxid, after.mtime >= after.ctime), (1, True, True))
      same(catch("BadVersion", set, "a/b/x", "three", 0), "BadVersion")
      same(catch("BadVersion", delete, "a/b/x", version = 0), "BadVersion")
      same(catch("NotEmpty", delete, "a/b"), "NotEmpty")
      parent = exists("a/b")
      same((parent.numChildren, parent.cversion, parent.aversion, parent.pzxid, parent.ephemeralOwner), (1, 1, 0, stat.czxid, 0))
      same(delete("a/b/x", version = 1), True)
      same(get("a/b/x", stat = True), (None, None))
      same(catch("NoNode", get, "a/b/x"), "NoNode")
      same((ensure_path("p/q"), ensure_path("p/q"), set("p", "v")), ("q", True, True))
      same(create("box/n-", sequence = True, parents = CONTAINER), "n-0000000000")

  def multi(my):
      t = transaction().create("p/q/n-", EPHEMERAL_SEQUENTIAL, data = 7).set_data("p", "w", 1).check("p", 2).delete("a/b")
      name, stat, checked, deleted = t.commit()
      same((name, stat.version, checked, deleted), ("n-0000000000", 2, True, True))
      same(catch("BadVersion", t.commit), "BadVersion")
      same((list(get_children("p/q")), get("p/q/" + name)), ([name], "7"))

  def watches(my):
      same(watch_data("w"), (None, None, None))
      absent = watch("w")
      create("w", value = "v")
      same((absent.stat, absent.type, wait(absent).type), (None, None, "CREATED"))
      value, _, change = watch_data("w")
      set("w", "")
      same((value, wait(change).type), ("v", "CHANGED"))
      present, (_, siblings) = watch("w"), watch_children()
      delete("w")
      same((present.stat.version, wait(present).type, wait(siblings).type), (1, "DELETED", "CHILD"))

  def losing(my):
      sync()
      same((exists("kept"), attempt(create, "kept", PERSISTENT)), (None, LOST))
      same(surely(get, "kept"), "")
      delete("kept")

  def closing(my):
      stop()
      same(state(), LOST)

  def connection(my):
      session, suspended, back = session_id(), watch_state(SUSPENDED), watch_state(RECONNECTED)
      same((session != 0, state() == CONNECTED, state() == RECONNECTED), (True, True, False))
      same(catch("ConnectionLoss", exists, "x"), "ConnectionLoss")
      wait(suspended)
      wait(back)
      wait(watch_state(CONNECTED))
      same((session_id(), state() == CONNECTED, state() == RECONNECTED), (session, True, True))
      wait(watch_state())
      same(state() in (SUSPENDED, LOST), True)
      wait(watch_state(LOST))
      same(catch("SessionExpired", exists, "x"), "SessionExpired")
script:
  - start: c1
  - until: c1 done
  - drop reply: c2
  - start: c2
  - until: c2 disconnected
  - until: c2 connected
  - until: settled
  - expire: c2
  - until: c2 done
  - drop reply: {node: c3, operation: create}
  - start: c3
  - until: c3 done
expect:
  - c1.phase == 'done'
  - c2.phase == 'done'
  - c3.phase == 'done'
