lock: |
  """A group whose members discover each other."""

  def join(my):
      create("member-" + my.name, EPHEMERAL)      # deleted when the session expires
      while True:
          my.members, changed = watch_children()  # this watch fires only once
          wait(changed)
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
