title: Service discovery
chapter: Beyond locks
goal: See how clients find each other, and what each membership change costs.
tags: [service discovery, naming service, group membership, herd effect, ephemeral znodes]
questions:
  - How do I use ZooKeeper as a service registry?
  - How do clients learn that a service has gone offline?
source: https://zookeeper.apache.org/doc/current/recipes.html#sc_outOfTheBox
text: |
  Clients that work together need to find each other. Each one registers by creating an
  **ephemeral** znode, then sets a child watch on the group. A crashed member needs no cleanup,
  because its znode is deleted when its session expires.

  A `NodeChildrenChanged` event does not say which child changed, so every member calls
  `getChildren` after every change. The cost resembles the herd effect. A lock can avoid that cost
  by waking one waiter, but here every member needs the update.
params:
  n: {default: 5, min: 2, max: 1000, about: number of members}
processes: = n
lock: |
  """A group whose members discover each other."""

  def join(my):
      create("member-" + my.name, EPHEMERAL)      # deleted when the session expires
      while True:
          my.members, changed = watch_children()  # this watch fires only once
          wait(changed)
job: [run: join]
script:
  - say: "{{n}} clients join a group, one at a time. Each creates a znode and watches the member list."
  - repeat: = n - 1
    do:
      - start: next
      - until: settled
  - predict:
      ask: One more client is about to join. How many of the existing members will be notified?
      choices: ["0", "1", "{{max(2, n - 1)}}"]
      answer: = watch_events - (n - 1) * (n - 2) / 2
      because: Every member has a child watch on the group, and the new znode triggers all of them.
    when: watch_events == (n - 1) * (n - 2) / 2
  - start: next
  - until: settled
  - conclude: Every member was notified and fetched the list again, so they all know about the newcomer. This is service discovery.
    when: watch_events == n * (n - 1) / 2
  - say: A member that crashes leaves the list automatically.
    finally: c2.crashed_ms >= 0 and c2.expired_ms >= 0
  - crash: c2
  - until: ended
expect:
  - session.expired == 1
card:
  term: Service discovery
  means: Clients find each other by watching a list of ephemeral znodes. Every membership change notifies all of them.
  result: Keeping {{n}} members up to date took {{watch_events}} notifications.
  saw: "{{n}} clients: {{watch_events}} notifications, {{requests.get_children}} getChildren calls"
  try: {n: 100}
