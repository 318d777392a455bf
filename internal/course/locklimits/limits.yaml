# What the runs show about each lock that Lockstep presents as working. "make long SUITE=limits" compares this file with the runs,
# and prints the cases of a lock that differs. limits.go defines the keys, cluster_test.go the cases named slow, and
# parent_test.go those named replaced-parent and reused-name.
- name: persistent
  cases:
    two-holders: [delete]
    stuck: [crash, lost-request, lost-reply, lost-connection, expiry, restart, slow-connection, slow-pause, slow-server-crash, slow-partition]
    proved: [no-faults, new-session, timeout, second-round]
    sampled: [slow]
- name: herd
  tasks: [lock, herd]
  cases:
    second-holder: [new-session]
    two-holders: [expiry, delete, slow-pause, slow-partition]
    stuck: [lost-request, lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, restart, timeout, second-round]
    sampled: [slow]
- name: children
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, restart, timeout, second-round]
    sampled: [slow]
- name: queue
  tasks: [queue, queue-recheck]
  lessons: [election]
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, restart, timeout, second-round]
    sampled: [slow]
- name: polling
  cases:
    second-holder: [new-session]
    two-holders: [expiry, delete, slow-pause, slow-partition]
    stuck: [lost-request, lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, restart, timeout, second-round]
    sampled: [slow]
- name: queue-marked
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: queue-syncing
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, restart, timeout, second-round]
    sampled: [slow]
- name: fenced
  tasks: [fencing]
  writes: true
  cases:
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, expiry, new-session, restart, delete, timeout, second-round, replaced-parent, replaced-parent-expiry]
    sampled: [slow, slow-connection, slow-pause, slow-server-crash, slow-partition]
- name: reentrant
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: readwrite
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, restart, timeout, second-round]
    sampled: [slow]
- name: semaphore
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    unused-permit: [lost-reply, lost-connection]
    proved: [no-faults, crash, crash-per-permit, lost-request, restart, timeout, second-round]
    sampled: [slow, slow-server-crash]
- name: multi
  cases:
    second-holder: [new-session]
    two-holders: [expiry, delete, slow-pause, slow-partition]
    stuck: [lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, restart, timeout, second-round]
    sampled: [slow]
- name: redis
  cases:
    two-holders: [expiry, takeover, slow-pause, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection]
- name: redis-wait
  cases:
    two-holders: [expiry, clock-jump, slow-pause, slow-server-crash]
    sampled: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round, slow, slow-connection, slow-partition]
- name: redis-fenced
  writes: true
  cases:
    lost-update: [takeover, slow-server-crash, slow-partition]
    fenced-out: [expiry, slow-pause]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection]
- name: redis-fenced-atomic
  writes: true
  cases:
    lost-update: [takeover, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, expiry, restart, timeout, second-round]
    sampled: [slow, slow-connection, slow-pause]
- name: redis-readwrite
  cases:
    two-holders: [expiry, takeover, slow-pause, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection]
- name: redisson
  cases:
    two-holders: [expiry, takeover, slow-pause, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, long-hold, second-round]
    sampled: [slow, slow-connection]
- name: redis-tickets-atomic
  cases:
    stuck: [crash-per-permit, slow-server-crash]
    error: [takeover]
    unused-permit: [crash, lost-request, lost-connection, restart]
    proved: [no-faults, lost-reply, expiry, timeout, second-round]
    sampled: [slow, slow-pause, slow-partition]
- name: redis-takeover-atomic
  cases:
    two-holders: [expiry, takeover, clock-jump, slow-pause, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection]
- name: redlock
  cases:
    two-holders: [expiry, takeover, clock-jump, slow-pause]
    sampled: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round, slow, slow-connection, slow-partition]
- name: table
  cases:
    stuck: [crash, lost-reply, lost-connection, restart, slow-connection]
    proved: [no-faults, lost-request, expiry, takeover, timeout, second-round]
    sampled: [slow, slow-pause, slow-server-crash]
- name: table-lease
  cases:
    two-holders: [expiry, slow-pause]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, takeover, timeout, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: table-fenced
  writes: true
  cases:
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, expiry, restart, takeover, timeout, second-round]
    sampled: [slow, slow-connection, slow-pause, slow-server-crash]
- name: table-connection
  cases:
    two-holders: [lost-connection, expiry, takeover, slow-connection, slow-server-crash]
    proved: [no-faults, crash, lost-request, lost-reply, restart, timeout, second-round]
    sampled: [slow]
- name: controller-atomic
  writes: true
  cases:
    stuck: [lost-request, lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, expiry, new-session, restart, delete, timeout, second-round, replaced-parent, replaced-parent-expiry]
    sampled: [slow, slow-pause]
- name: go-zookeeper-fixed
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: herd-short
  cases:
    second-holder: [new-session]
    two-holders: [expiry, delete, slow-pause, slow-partition]
    stuck: [lost-request, lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, restart, timeout, second-round]
    sampled: [slow]
- name: queue-short
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-request, lost-reply, lost-connection, timeout, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, restart, second-round]
    sampled: [slow]
- name: queue-short-fenced
  writes: true
  cases:
    lost-update: [replaced-parent-expiry, reused-name]
    fenced-out: [replaced-parent]
    stuck: [lost-request, lost-reply, lost-connection, partition, timeout, slow-connection, slow-server-crash, slow-partition]
    error: [new-session, delete]
    proved: [no-faults, crash, expiry, restart, second-round]
    sampled: [slow, slow-pause]
- name: queue-short-czxid
  writes: true
  cases:
    lost-update: [reused-name]
    stuck: [lost-request, lost-reply, lost-connection, partition, timeout, slow-connection, slow-server-crash, slow-partition]
    error: [new-session, delete]
    proved: [no-faults, crash, expiry, restart, second-round, replaced-parent, replaced-parent-expiry]
    sampled: [slow, slow-pause]
- name: queue-short-leaving
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-request, lost-reply, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, restart, timeout, second-round]
    sampled: [slow]
- name: queue-short-marked
  cases:
    two-holders: [expiry, slow-pause, slow-partition]
    stuck: [timeout]
    error: [new-session, delete]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: queue-complete
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: queue-fair
  cases:
    two-holders: [expiry, new-session, delete, slow-pause, slow-partition]
    stuck: [lost-request, lost-connection, slow-connection, slow-server-crash, slow-partition]
    proved: [no-faults, crash, lost-reply, restart, timeout, second-round]
    sampled: [slow]
- name: queue-hardened
  writes: true
  cases:
    lost-update: [replaced-parent-expiry]
    fenced-out: [replaced-parent]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, expiry, new-session, restart, delete, timeout, second-round]
    sampled: [slow, slow-connection, slow-pause, slow-server-crash, slow-partition]
- name: queue-hardened-czxid
  writes: true
  cases:
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, expiry, new-session, restart, delete, timeout, second-round, replaced-parent, replaced-parent-expiry]
    sampled: [slow, slow-connection, slow-pause, slow-server-crash, slow-partition]
- name: standby-owner
  cases:
    second-holder: [new-session]
    two-holders: [expiry, delete, slow-pause, slow-partition]
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, restart, timeout, second-round]
    sampled: [slow, slow-connection, slow-server-crash]
- name: controller-owner
  writes: true
  cases:
    proved: [no-faults, crash, lost-request, lost-reply, lost-connection, expiry, new-session, restart, delete, timeout, second-round, replaced-parent, replaced-parent-expiry]
    sampled: [slow, slow-connection, slow-pause, slow-server-crash, slow-partition]
