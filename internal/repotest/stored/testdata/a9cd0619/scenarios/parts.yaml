title: My own drill
chapter: Mine
goal: Try a lock with three faults, on one server.
lock: queue-hardened-czxid.star
processes:
  ann: [acquire, read, hold, write, release, wait, acquire, hold, release]
  bob: [acquire, read, hold, write, release, wait, acquire, read, write, release]
script:
  - part: The reply to create is lost
  - drop reply: {node: ann, operation: create}
  - start: ann
  - until: ann holds
  - start: bob
  - until: bob waits
  - release: ann
  - until: bob holds
  - release: bob
  - until: everybody idle

  - part: The leader is killed
  - crash: leader

  - part: A holder crashes
  - go on: ann
  - until: ann holds
  - go on: bob
  - until: bob waits
  - crash: ann
  - until: bob done
