script:
  - say: c1 creates znodes of each type. Each of two orders gets a container znode, but only order-1 gets a child.
  - start: c1
  - until: settled
  - say: c2 watches five of the znodes to see which ones are deleted.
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
  - say: The ephemeral znodes were deleted immediately. The server checks container and TTL znodes only once a minute.
    when: c1.view == 'closed'
  - wait: 66s
  - until: settled
  - conclude: The server deleted the note because its TTL had elapsed, and order-1 because its last child had been deleted.
    when: watch_events == 3 and requests.delete == 0
