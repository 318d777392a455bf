title: A client that is connected to the leader lists its unnumbered znode
chapter: Mine
goal: Reach kinds of facts that no lesson has.
world: {servers: 3}
lock: |
  def acquire(my):
      create(my.name, EPHEMERAL)
      children()

  def release(my):
      delete(my.name)
processes: [a, b, c]
job: [acquire, release]
script: [start: c, until: c done]
