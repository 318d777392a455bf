title: Znode types
chapter: Beyond locks
goal: See which znodes the server deletes automatically, and when.
tags: [kinds of znodes, znode types, container znodes, TTL znodes, persistent znodes, ephemeral znodes, parent znode, orphan]
questions:
  - What is the difference between persistent, ephemeral, container and TTL nodes?
  - Why are the empty parent nodes of my locks piling up?
  - Can an ephemeral node have children?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#Container+Nodes
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#TTL+Nodes
text: |
  A lock's znodes need a parent. If a shop uses one lock per order, it accumulates a parent znode
  for every order it has ever processed. The parent cannot be ephemeral, because ephemeral znodes
  cannot have children. ZooKeeper offers four lifetimes:

  - A **persistent** znode exists until a client deletes it.
  - An **ephemeral** znode is deleted when its session is closed or expires.
  - A **container** znode is deleted after its last child is deleted. By default, one that has never
    had a child is kept.
  - A **TTL** znode is deleted if it has no children and is not modified within its time to live.
    Servers reject this type unless `extendedTypesEnabled` is set.

  By default, the server cleans up container and TTL znodes once a minute. A container can disappear
  just before a client creates a child in it, so the client must handle `NoNode` by recreating the
  container.
lock: |
  """One client creates znodes of each type, and another watches them."""

  def make(my):
      create("settings", PERSISTENT)
      create("here", EPHEMERAL)
      create("order-1", CONTAINER)
      create("order-1/lock", EPHEMERAL)
      create("order-2", CONTAINER)
      create("note", PERSISTENT, ttl = 5000)

  def look(my):
      all = [watch(name) for name in ["here", "order-1", "note", "order-2", "settings"]]
      for departure in all[:3]:
          wait(departure)
processes:
  c1: [run: make, wait]
  c2: [run: look]
script:
  - start: c1
  - until: settled
  - say: c1 has created znodes of four types. Only the two ephemeral znodes have an owner. The note has a time to live (TTL) of 5 s. Real servers reject TTL znodes unless extendedTypesEnabled is set.
    when: c1.view == 'connected' and requests.create == 6
  - say: order-1 and order-2 are container znodes, but only order-1 has a child. c2 sets five watches to see what is deleted.
    when: c1.view == 'connected'
    finally: c2.started_ms >= 0
  - start: c2
  - until: settled
  - predict:
      ask: c1 will close its session without deleting anything. How many of the five watched znodes will remain in the end?
      choices: ["0", "1", "2", "4"]
      answer: = 5 - watch_events
      because: The settings znode is persistent, and the container order-2 has never had a child.
    when: c1.view == 'connected' and watch_events == 0
    finally: watch_events == 3
  - go on: c1
  - until: c1 closed
  - wait: 6s
  - say: The note's TTL has elapsed and order-1 is empty, but both still exist. The server checks such znodes only once a minute.
    when: c1.view == 'closed' and watch_events == 1
  - say: Time passes until the next check.
    when: c1.view == 'closed' and watch_events == 1
    finally: watch_events == 3
  - wait: 60s
  - until: settled
  - conclude: No client sent a delete. With a container as its parent, a lock such as order-1 leaves nothing behind.
    when: watch_events == 3 and requests.delete == 0
    end: true
expect:
  - watch_events == 3
  - requests.delete == 0
  - c2.phase == "done"
card:
  term: Container znode
  means: A znode that the server deletes after its last child is deleted, so that an unused lock leaves nothing behind. By default, the cleanup runs once a minute.
  result: The server itself deleted {{watch_events}} of the watched znodes.
  saw: "watched znodes deleted by c1: {{requests.delete}}, by the server: {{watch_events}}"
