# The cases of each lock in this directory. The locks are model-written, and the verdicts model-labelled.
#
#   break          a name for the change to the lock; without one, the case is the lock as it is
#   replace, with  the change; the text to replace must occur exactly once
#   fault          the flag of one fault, if any
#   clients        the number of clients, if not 2
#   rounds         the number of rounds; without it, a small check adds a second
#   unlucky        the break is a livelock that needs an unlucky schedule, so a time limit may make it pass
#   uses           the check also tries the uses that fit the lock; a break shows only there
#   want           the verdict
#
# The features in features_test.go rely on these conventions:
#
#   - A lock waits only in acquire itself, with a line that is wait(SOURCE) or pause(RETRY).
#   - It has a give_up if it needs one, and no start.

queue:
  - {fault: crash, want: holds}
  - {clients: 3, want: holds}
  - {fault: expiry, want: needs fencing}
  - {fault: delete, want: needs fencing}
  - {fault: lost-reply, want: breaks}
  - break: empty release
    replace: 'delete(my.place)    # leave the queue'
    with: 'pass'
    want: breaks
  - break: releases the wrong znode
    replace: 'delete(my.place)    # leave the queue'
    with: 'delete("lock-")'
    want: breaks
  - break: enters without checking
    replace: 'at == 0'
    with: 'at >= 0'
    want: breaks
  - break: waiters deadlock
    replace: 'at == 0'
    with: 'len(queue) == 1'
    want: breaks
  - break: watches itself
    replace: 'queue[at - 1]'
    with: 'queue[at]'
    want: breaks
  - break: persistent znode
    replace: 'EPHEMERAL_'
    with: 'PERSISTENT_'
    fault: crash
    want: breaks
  - break: no recheck
    replace: 'wait(before)'
    with: "wait(before)\n            return"
    fault: crash
    clients: 3
    want: breaks

single:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: empty release
    replace: 'delete("owner")'
    with: 'pass'
    want: breaks
  - break: persistent znode
    replace: 'EPHEMERAL'
    with: 'PERSISTENT'
    fault: crash
    want: breaks
  - break: no recheck
    replace: 'while not'
    with: 'if not'
    clients: 3
    want: breaks
  - break: waits for a deleted znode
    replace: 'if gone:'
    with: 'if True:'
    want: breaks
  - break: deletes the holder
    replace: 'gone = watch("owner")'
    with: 'gone = delete("owner") and watch("owner")'
    want: breaks
  - break: release fails
    replace: 'delete("owner")'
    with: 'delete("owner", version = 7)'
    want: breaks

polling:
  - {fault: crash, want: holds}
  - {fault: lost-connection, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: release gives up at once
    replace: 'while retry(get, "owner") == my.name'
    with: 'while retry(get, "owner") == "me"'
    want: breaks
  - break: release never ends
    replace: 'delete, "owner"'
    with: 'delete, "onwer"'
    want: breaks
  - break: never recognizes itself
    replace: 'value = my.name'
    with: 'value = "me"'
    want: breaks
  - break: enters without checking
    replace: 'if retry(get, "owner") == my.name'
    with: 'if retry(get, "owner")'
    want: breaks
  - break: persistent znode
    replace: 'EPHEMERAL'
    with: 'PERSISTENT'
    fault: crash
    want: breaks

children:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - {fault: delete, want: breaks}
  - break: empty release
    replace: 'delete(my.place)    # leave the queue'
    with: 'pass'
    want: breaks
  - break: does not sort
    replace: 'sorted(names)[0]'
    with: 'names[0]'
    want: breaks
  - break: last goes first
    replace: 'sorted(names)[0]'
    with: 'sorted(names)[-1]'
    want: breaks
  - break: waiters deadlock
    replace: 'sorted(names)[0] == my.place'
    with: 'names == [my.place]'
    want: breaks
  - break: persistent znode
    replace: 'EPHEMERAL_'
    with: 'PERSISTENT_'
    fault: crash
    want: breaks

semaphore:
  - {clients: 3, uses: true, want: holds}
  - break: persistent znode
    replace: 'EPHEMERAL_'
    with: 'PERSISTENT_'
    fault: crash
    clients: 3
    uses: true
    want: breaks
  - break: empty release
    replace: 'delete(my.place)    # return the permit'
    with: 'pass'
    clients: 3
    want: breaks
  - break: one permit too many
    replace: '< places'
    with: '<= places'
    clients: 3
    want: breaks
  - break: waiters deadlock
    replace: 'sorted(names).index(my.place) < places'
    with: 'len(names) <= places'
    clients: 3
    want: breaks
  - break: admits nobody
    replace: '< places'
    with: '< 0'
    want: breaks

readwrite:
  - {fault: crash, uses: true, want: holds}
  - break: remembers its first mode
    replace: 'my.place = create(my.mode + "-"'
    with: 'my.first = my.first or my.mode; my.place = create(my.first + "-"'
    uses: true
    want: breaks
  - {fault: expiry, want: needs fencing}
  - break: readers never leave
    replace: 'delete(my.place)    # leave the queue'
    with: 'my.mode == "read" or delete(my.place)'
    want: breaks
  - break: writers ignore readers
    replace: 'my.mode == "write" or name'
    with: 'name'
    want: breaks
  - break: readers ignore writers
    replace: ' or name.startswith("write-")'
    with: ''
    want: breaks
  - break: waits for those behind
    replace: 'queue[:queue.index(my.place)]'
    with: '[name for name in queue if name != my.place]'
    want: breaks
  - break: persistent znode
    replace: 'EPHEMERAL_'
    with: 'PERSISTENT_'
    fault: crash
    want: breaks

two-resources:
  - {fault: crash, want: holds}
  - break: takes them in any order
    replace: 'sorted(share(my))'
    with: 'share(my)'
    want: breaks
  - break: takes only its first
    replace: 'sorted(share(my))'
    with: 'share(my)[:1]'
    want: breaks
  - break: releases only one
    replace: 'give_up(my)     # free both'
    with: 'delete("a")'
    want: breaks
  - break: persistent znodes
    replace: 'EPHEMERAL'
    with: 'PERSISTENT'
    fault: crash
    want: breaks

version:
  - {want: holds}
  - {fault: crash, want: breaks}
  - break: empty release
    replace: 'set("holder", "nobody")'
    with: 'pass'
    want: breaks
  - break: releases with the wrong value
    replace: 'set("holder", "nobody")'
    with: 'set("holder", "")'
    want: breaks
  - break: sets without a version
    replace: ', version = stat.version'
    with: ''
    want: breaks
  - break: ignores the holder
    replace: 'holder != "nobody"'
    with: 'holder == my.name'
    want: breaks

container:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: releases the wrong path
    replace: 'delete("queue/" + my.place)     # leave the queue'
    with: 'delete(my.place)'
    want: breaks
  - break: sorts by prefix
    replace: ', key = number'
    with: ''
    want: breaks
  - break: waiters deadlock
    replace: 'at == 0'
    with: 'len(queue) == 1'
    want: breaks
  - break: persistent znode
    replace: 'EPHEMERAL_'
    with: 'PERSISTENT_'
    fault: crash
    want: breaks

ttl:
  - {fault: crash, want: holds}
  - break: never renews
    replace: 'background(renew, my, token)'
    with: 'pass'
    rounds: 1
    want: needs fencing
  - break: never renews, and deletes its successor's znode
    replace: 'background(renew, my, token)'
    with: 'pass'
    want: breaks
  - break: renews forever
    replace: "my.token = None\n    delete(\"owner\")"
    with: 'pass'
    want: breaks
  - break: no TTL
    replace: 'ttl = 10000, '
    with: ''
    fault: crash
    want: breaks
  - break: no recheck
    replace: 'while not'
    with: 'if not'
    clients: 3
    want: breaks

transaction:
  - {fault: crash, want: holds}
  - {fault: lost-reply, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: release never commits
    replace: 'catch(["BadVersion", "NoNode"], retry, resignation.commit)'
    with: 'pass'
    want: breaks
  - break: release checks the wrong epoch
    replace: '"/epoch", my.epoch'
    with: '"/epoch", my.epoch + 1'
    want: breaks
  - break: ignores the owner
    replace: ' and leader.stat.ephemeralOwner == session_id()'
    with: ''
    want: breaks
  - break: repeats a plain delete
    replace: '.check("/epoch", my.epoch)'
    with: ''
    fault: lost-reply
    clients: 3
    want: breaks

flags:
  - {fault: crash, want: holds}
  - break: empty release
    replace: 'delete(my.name)     # lower the flag'
    with: 'pass'
    want: breaks
  - break: neither side yields
    replace: 'rivals[0] < my.name'
    with: 'False'
    want: breaks
  - break: both sides yield
    replace: 'rivals[0] < my.name'
    with: 'True'
    unlucky: true
    want: breaks
  - break: first by name enters
    replace: 'if not rivals:'
    with: 'if not rivals or my.name < rivals[0]:'
    want: breaks

redis-key:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: empty release
    replace: 'eval(UNLOCK, [my.lock], [my.token])'
    with: 'pass'
    want: breaks
  - break: no lease
    replace: ', px = my.lease'
    with: ''
    fault: crash
    want: breaks
  - break: overwrites the key
    replace: 'nx = True, '
    with: ''
    want: breaks
  - break: only replaces the key
    replace: 'nx = True'
    with: 'xx = True'
    want: breaks
  - break: deletes any key
    replace: 'eval(UNLOCK, [my.lock], [my.token])'
    with: 'delete(my.lock)'
    fault: expiry
    clients: 3
    want: breaks

redis-channel:
  - {want: holds}
  - {fault: crash, want: breaks}
  - break: never deletes
    replace: 'delete(my.lock)'
    with: 'pass'
    want: breaks
  - break: never publishes
    replace: 'publish("released", my.name)'
    with: 'pass'
    want: breaks
  - break: publishes first
    replace: "delete(my.lock)\n    publish(\"released\", my.name)"
    with: "publish(\"released\", my.name)\n    delete(my.lock)"
    want: breaks
  - break: ignores the key
    replace: 'not setnx('
    with: 'not set('
    want: breaks

sql-lease:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: releases the wrong row
    replace: 'my.lock, my.token)'
    with: 'my.token, my.lock)'
    want: breaks
  - break: takes a valid row
    replace: ' WHERE locks.ends <= now()'
    with: ''
    want: breaks
  - break: never takes over
    replace: 'locks.ends <= now()'
    with: 'false'
    fault: crash
    want: breaks

sql-row:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: never commits
    replace: 'sql("COMMIT")'
    with: 'pass'
    want: breaks
  - break: no transaction
    replace: 'sql("BEGIN")'
    with: 'pass'
    want: breaks
  - break: shared row lock
    replace: 'FOR UPDATE'
    with: 'FOR SHARE'
    want: breaks
  - break: no row to lock
    replace: 'sql("INSERT INTO locks VALUES (?) ON CONFLICT DO NOTHING", my.lock)'
    with: 'pass'
    want: breaks

sql-advisory:
  - {fault: crash, want: holds}
  - {fault: expiry, want: needs fencing}
  - break: unlocks the wrong key
    replace: 'unlock(1)'
    with: 'unlock(2)'
    want: breaks
  - break: tests the row, not its value
    replace: '[0][0]'
    with: ''
    want: breaks
  - break: lock ends with the statement
    replace: 'advisory_lock'
    with: 'advisory_xact_lock'
    want: breaks
  - break: shared lock
    replace: 'advisory_lock('
    with: 'advisory_lock_shared('
    want: breaks
