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
      create(my.name + ":8080", EPHEMERAL)        # deleted when the session expires
      while True:
          my.members, changed = watch_children()  # this watch fires only once
          wait(changed)
job: [run: join]
script:
  - repeat: = n - 1
    do:
      - start: next
      - until: settled
  - say: Each member of a group creates an ephemeral znode named after its address, such as c1:8080. It watches the list to find the others.
  - predict:
      ask: One more client is about to join. How many of the existing members will be notified?
      choices: ["0", "1", "{{max(2, n - 1)}}"]
      answer: = watch_events - (n - 1) * (n - 2) / 2
      because: Every member has a child watch on the group, and the new znode triggers all of them.
    when: watch_events == (n - 1) * (n - 2) / 2
  - say: The newcomer needs to know only ZooKeeper's address.
  - start: next
  - until: settled
  - conclude: Every member now knows the newcomer's address. This is service discovery.
    when: watch_events == n * (n - 1) / 2
  - say: A member that crashes cannot remove its own address.
    finally: c2.crashed_ms >= 0 and c2.expired_ms >= 0
  - crash: c2
  - until: ended
  - conclude: c2's address was deleted with its session, so the remaining members no longer list it.
    when: c2.expired_ms >= 0 and session.expired == 1
    end: true
expect:
  - session.expired == 1
card:
  term: Service discovery
  means: Clients find each other by watching a list of ephemeral znodes. Every membership change notifies all of them.
  result: Keeping {{n}} members up to date took {{watch_events}} notifications.
  saw: "{{n}} clients: {{watch_events}} notifications, {{requests.get_children}} getChildren calls"
  try: {n: 100}
