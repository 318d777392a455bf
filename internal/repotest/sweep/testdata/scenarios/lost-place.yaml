title: An operator deletes a waiter's znode
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: queue
processes:
  a: [acquire, hold: 1s, release]
  b: [wait: 100ms, acquire, release]
  admin: [wait: 500ms, delete: /lock/lock-0000000001]
script: [start: all, until: ended]
