# Each case gives a lock one bug. The lock without that bug is what the printed fix advises, and it must pass the same check.
# It must also not have two holders in a case of --all-faults in which the lock with the bug has none.
# If the fix shows lines of code, the same holds for the lock with the bug once those lines are typed in.
# TestFixes says which of these checks are sampled.
# A fix needs a case for each kind of lock to which internal/analysis/cause/offers.go offers it.
# The locks are model-written, and the causes model-labelled.
#
#   kind    the cause that the check must name
#   variant of the fix that the check must print: "shared", "lost" or none. A wording for the kind of lock needs no mention.
#   lock    one of the locks below
#   also    more locks, each of which gets the same edits and check
#   edits   pairs of a text that occurs exactly once, and its replacement
#   both    like edits, but for the lock with and without the bug
#   becomes the lock without the bug, if the fix is to write another kind of lock
#   flags   of the check; exercise names an exercise that grades the lock instead
#   line    a part of the line that the check must name, if any
#   job     the job of a scenario, if the case needs one; world is its world
#   verdict of the lock without the bug, if no lock can pass the check
#
# A lock with modes has two clients unless the flags say otherwise, because each mix of modes is a search of its own.

locks:
  queue: |
    def acquire(my):
        my.node = create("lock-" + unique() + "-", EPHEMERAL_SEQUENTIAL)
        while True:
            queue = sorted(children(), key = lambda name: name[-10:])
            at = queue.index(my.node)
            if at == 0:
                my.fence = int(my.node[-10:])
                return
            ahead = watch(queue[at - 1])
            if ahead:
                wait(ahead)

    def release(my):
        delete(my.node)    # leave

    def give_up(my):
        if my.node:
            delete(my.node)

  marked: |
    def acquire(my):
        my.mark = "lock-" + unique() + "-"
        my.node = None
        while not my.node:
            my.node = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or find(my.mark)
        while True:
            queue = by_number(retry(children), "lock-")
            at = queue.index(my.node)
            if at == 0:
                return
            ahead = retry(watch, queue[at - 1])
            if ahead:
                wait(ahead)

    def find(mark):
        retry(sync)
        for name in retry(children):
            if name.startswith(mark):
                return name

    def release(my):
        surely(delete, my.node)

    def give_up(my):
        found = find(my.mark)
        if found:
            surely(delete, found)

  single: |
    def acquire(my):
        while not create("owner", EPHEMERAL):
            taken = watch("owner")
            if taken:
                wait(taken)

    def release(my):
        delete("owner")

  owner: |
    def is_mine():
        retry(sync)
        stat = retry(exists, "owner")
        return stat != None and stat.ephemeralOwner == session_id()

    def acquire(my):
        while True:
            if attempt(create, "owner", EPHEMERAL) or is_mine():
                return
            taken = retry(watch, "owner")
            if taken:
                wait(taken)

    def release(my):
        while is_mine():    # a lost delete may have been executed
            attempt(delete, "owner")

    def give_up(my):
        release(my)

  multi: |
    load("multi.star", "share", "release", "give_up", "wait_for_turn")

    places = 1000
    modes = ["left", "left+right"]

    def acquire(my):
        session = session_id()
        my.znodes = []
        for name in share(my):
            place = create(name + "/lock-", EPHEMERAL_SEQUENTIAL, parents = True)
            my.znodes.append(name + "/" + place)
            wait_for_turn(name, place)
        if session != session_id():
            fail("its session expired")

  nested: |
    def acquire(my):
        my.node = create("queue/lock-", EPHEMERAL_SEQUENTIAL, parents = True)
        while True:
            queue = sorted(children("queue"))
            if queue[0] == my.node:
                return
            ahead = watch("queue/" + queue[queue.index(my.node) - 1])
            if ahead:
                wait(ahead)

    def release(my):
        delete("queue/" + my.node)

  recycled: |
    def acquire(my):
        my.node = create("queue/lock-", EPHEMERAL_SEQUENTIAL, parents = CONTAINER)
        while True:
            queue = by_number(children("queue"), "lock-")
            at = queue.index(my.node)
            if at == 0:
                return
            ahead = watch("queue/" + queue[at - 1])
            if ahead:
                wait(ahead)

    def is_mine(name):
        retry(sync)
        stat = retry(exists, "queue/" + name)
        return stat != None and stat.ephemeralOwner == session_id()

    def release(my):
        while is_mine(my.node):
            attempt(delete, "queue/" + my.node)

    def candidates():
        retry(sync)
        return by_number(retry(catch, "NoNode", children, "queue") or [], "lock-")

    def give_up(my):
        for name in [my.node] if my.node else candidates():
            while is_mine(name):
                attempt(delete, "queue/" + name)

  children: |
    def acquire(my):
        my.node = create("lock-", EPHEMERAL_SEQUENTIAL)
        while True:
            names, changed = watch_children()
            if sorted(names)[0] == my.node:
                return
            wait(changed)

    def release(my):
        delete(my.node)

  counted: |
    load("queue.star", enter = "acquire", leave = "release")

    def acquire(my):
        if not my.holds:
            enter(my)
        my.holds = (my.holds or 0) + 1

    def release(my):
        my.holds -= 1
        if my.holds == 0:
            leave(my)

  counted-single: |
    load("herd.star", enter = "acquire", leave = "release")

    def acquire(my):
        if not my.holds:
            enter(my)
        my.holds = (my.holds or 0) + 1

    def release(my):
        my.holds -= 1
        if my.holds == 0:
            leave(my)

  nested-single: |
    def acquire(my):
        while not create("jobs/owner", EPHEMERAL, parents = True):
            for name in children("jobs"):
                taken = watch("jobs/" + name)
                if taken:
                    wait(taken)

    def release(my):
        delete("jobs/owner")

  fenced-single: |
    def acquire(my):
        while True:
            create("owner", EPHEMERAL)
            found = watch("owner")
            if found and found.stat.ephemeralOwner == session_id():
                my.fence = found.stat.czxid
                return
            if found:
                wait(found)

    def release(my):
        delete("owner")

  version: |
    def acquire(my):
        create("holder", value = "nobody")
        while True:
            holder, stat, changed = watch_data("holder")
            if holder != "nobody":
                wait(changed)
            elif catch("BadVersion", set, "holder", my.name, version = stat.version):
                return

    def release(my):
        set("holder", "nobody")

  two: |
    def acquire(my):
        for name in sorted(["left", "right"] if my.name == "c1" else ["right", "left"]):
            while not create(name, EPHEMERAL):
                taken = watch(name)
                if taken:
                    wait(taken)

    def release(my):
        delete("left")
        delete("right")

  slots: |
    places = 2

    def share(my):
        return 1

    def acquire(my):
        while True:
            taken, change = watch_children()
            for slot in ["a", "b"]:
                if slot not in taken and create(slot, EPHEMERAL):
                    my.slot = slot
                    return
            wait(change)

    def release(my):
        delete(my.slot)
  shares: |
    places = 50
    modes = ["R", "W"]

    def share(my):
        return 1 if my.mode == "R" else places

    def acquire(my):
        my.node = create(my.mode, EPHEMERAL_SEQUENTIAL)
        while True:
            names, change = watch_children()
            if my.node not in names:
                fail("its znode is gone")
            taken = 0
            for name in names:
                if name[1:] < my.node[1:]:
                    taken += 1 if name[0] == "R" else places
            if taken + share(my) <= places:
                return
            wait(change)

    def release(my):
        delete(my.node)
  polling: |
    def acquire(my):
        for _ in range(3):
            if create("owner", EPHEMERAL):
                return
            pause(1000)
        fail("timeout")

    def release(my):
        delete("owner")

  turns: |
    def acquire(my):
        while True:
            catch("NodeExists", retry, transaction().create("owner", EPHEMERAL).set_data(my.lock, "").commit)
            my.turn = retry(exists, my.lock).version
            taken = retry(watch, "owner")
            if taken and taken.stat.ephemeralOwner == session_id():
                return
            if taken:
                wait(taken)

    def release(my):    # the parent's version keeps it from deleting the next holder's znode
        catch(["BadVersion", "NoNode"], retry, transaction().check(my.lock, my.turn).delete("owner").commit)

  guarded: |
    def acquire(my):
        my.node = create("lock-" + unique() + "-", EPHEMERAL_SEQUENTIAL)
        while True:
            queue = by_number(children(), "lock-")
            if my.node not in queue:
                fail("its znode is gone")
            at = queue.index(my.node)
            if at == 0:
                return
            ahead = watch(queue[at - 1])
            if ahead:
                wait(ahead)

    def release(my):
        delete(my.node)

  semaphore: |
    places = 2

    def share(my):
        return 1

    def acquire(my):
        my.node = create("lock-" + unique() + "-", EPHEMERAL_SEQUENTIAL)
        while True:
            names, changed = watch_children()
            queue = sorted(names, key = lambda name: name[-10:])
            at = queue.index(my.node)
            if at < places:
                return
            wait(changed)

    def release(my):
        delete(my.node)    # leave

    def give_up(my):
        if my.node:
            delete(my.node)

  marked-semaphore: |
    places = 2

    def share(my):
        return 1

    def acquire(my):
        my.mark = "lock-" + unique() + "-"
        my.node = None
        while not my.node:
            my.node = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or find(my.mark)
        while True:
            names, changed = retry(watch_children)
            queue = by_number(names, "lock-")
            at = queue.index(my.node)
            if at < places:
                return
            wait(changed)

    def find(mark):
        retry(sync)
        for name in retry(children):
            if name.startswith(mark):
                return name

    def release(my):
        surely(delete, my.node)

    def give_up(my):
        found = find(my.mark)
        if found:
            surely(delete, found)

  owned-slots: |
    places = 2

    def share(my):
        return 1

    def is_mine(slot):
        retry(sync)
        stat = retry(exists, slot)
        return stat != None and stat.ephemeralOwner == session_id()

    def acquire(my):
        while True:
            taken, change = retry(watch_children)
            for slot in [slot for slot in ["a", "b"] if slot not in taken]:
                my.slot = slot
                if attempt(create, slot, EPHEMERAL) or is_mine(slot):
                    return
            if len(taken) == places:
                wait(change)

    def release(my):
        while is_mine(my.slot):
            attempt(delete, my.slot)

    def give_up(my):
        if my.slot:
            release(my)

  read-write: |
    places = 1000
    modes = ["read", "write"]

    def share(my):
        return 1 if my.mode == "read" else places

    def excludes(my, name):
        return my.mode == "write" or "-write-" in name

    def acquire(my):
        my.node = create("lock-" + unique() + "-" + my.mode + "-", EPHEMERAL_SEQUENTIAL)
        while True:
            queue = sorted(children(), key = lambda name: name[-10:])
            rivals = [name for name in queue[:queue.index(my.node)] if excludes(my, name)]
            if not rivals:
                return
            ahead = watch(rivals[-1])
            if ahead:
                wait(ahead)

    def release(my):
        delete(my.node)    # leave

    def give_up(my):
        if my.node:
            delete(my.node)

  marked-read-write: |
    places = 1000
    modes = ["read", "write"]

    def share(my):
        return 1 if my.mode == "read" else places

    def excludes(my, name):
        return my.mode == "write" or "-write-" in name

    def acquire(my):
        my.mark = "lock-" + unique() + "-" + my.mode + "-"
        my.node = None
        while not my.node:
            my.node = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or find(my.mark)
        while True:
            queue = by_number(retry(children), "lock-")
            rivals = [name for name in queue[:queue.index(my.node)] if excludes(my, name)]
            if not rivals:
                return
            ahead = retry(watch, rivals[-1])
            if ahead:
                wait(ahead)

    def find(mark):
        retry(sync)
        for name in retry(children):
            if name.startswith(mark):
                return name

    def release(my):
        surely(delete, my.node)

    def give_up(my):
        found = find(my.mark)
        if found:
            surely(delete, found)

  nested-semaphore: |
    places = 2

    def share(my):
        return 1

    def acquire(my):
        my.node = create("queue/lock-", EPHEMERAL_SEQUENTIAL, parents = True)
        while True:
            names, changed = watch_children("queue")
            if sorted(names).index(my.node) < places:
                return
            wait(changed)

    def release(my):
        delete("queue/" + my.node)

  nested-read-write: |
    places = 1000
    modes = ["read", "write"]

    def share(my):
        return 1 if my.mode == "read" else places

    def acquire(my):
        my.node = create("queue/" + my.mode + "-", EPHEMERAL_SEQUENTIAL, parents = True)
        while True:
            queue = by_number(children("queue"), "")
            rivals = [name for name in queue[:queue.index(my.node)] if my.mode == "write" or name.startswith("write-")]
            if not rivals:
                return
            ahead = watch("queue/" + rivals[-1])
            if ahead:
                wait(ahead)

    def release(my):
        delete("queue/" + my.node)

cases:
  - kind: no-request
    lock: single
    edits: ['while not create("owner", EPHEMERAL):', 'while my.busy:']
    line: while my.busy
  - kind: no-request
    lock: queue
    also: [semaphore, read-write]
    edits:
      - "def acquire(my):\n"
      - "def acquire(my):\n    if not my.busy:\n        return\n"
      - "delete(my.node)    # leave"
      - "give_up(my)"
    line: my.busy
  - kind: stale-state
    lock: counted
    edits: ["    my.holds -= 1\n    if my.holds == 0:\n        leave(my)", "    leave(my)"]
    line: if not my.holds
  - kind: stale-state
    lock: counted-single
    edits: ["    my.holds -= 1\n    if my.holds == 0:\n        leave(my)", "    leave(my)"]
    line: if not my.holds
  - kind: stale-name
    lock: marked
    also: [marked-semaphore, marked-read-write]
    edits: ["    my.node = None\n", ""]
    line: while not my.node
  - kind: former-session
    lock: marked
    also: [marked-semaphore, marked-read-write]
    edits: [unique(), my.name, my.node = None, my.node = find(my.mark)]
    flags: --restart 1
    line: my.node = find
  - kind: former-session
    variant: shared
    lock: owner
    edits: ["or is_mine():", 'or retry(get, "owner") == my.name:']
    both: ["EPHEMERAL)", "EPHEMERAL, value = my.name)"]
    flags: --restart 1
    line: == my.name
  - kind: ignored-loss
    lock: owner
    edits: ['attempt(create, "owner", EPHEMERAL) or is_mine()', 'attempt(create, "owner", EPHEMERAL) != None']
    flags: --lost-request 1
    line: attempt(create
  - kind: ignored-loss
    lock: marked
    edits:
      - "ahead = retry(watch, queue[at - 1])\n"
      - "ahead = attempt(watch, queue[at - 1])\n        if ahead == LOST:\n            return\n"
    flags: --lost-request 1
    line: ahead == LOST
  - kind: assumed-create
    lock: marked
    also: [marked-semaphore, marked-read-write]
    edits: [while not my.node, if not my.node]
    flags: --lost-request 1
    line: attempt(create
  - kind: timeout-as-turn
    lock: queue
    also: [read-write]
    edits: [wait(ahead), "if not wait(ahead, timeout = 2000):\n                return"]
    line: wait(ahead
  - kind: timeout-as-turn
    lock: single
    edits: ["wait(taken)", "if not wait(taken, timeout = 2000):\n                return"]
    line: wait(taken
  - kind: loop-ended
    lock: polling
    edits: ["    fail(\"timeout\")\n", ""]
    line: for _ in range(3)
  - kind: loop-ended
    lock: queue
    edits: ['    fail("timeout")', "    pass"]
    both: ["    while True:", "    limit = deadline(2000)\n    while not limit.passed:", "wait(ahead)\n", "wait(ahead)\n    fail(\"timeout\")\n"]
    line: limit.passed
  - kind: wrong-path
    lock: nested
    also: [nested-read-write]
    edits: ['watch("queue/" + ', watch(, "wait(ahead)\n", "wait(ahead)\n        else:\n            return\n"]
    line: ahead = watch
  - kind: no-recheck
    lock: queue
    edits: [wait(ahead), "wait(ahead)\n            return"]
    line: wait(ahead)
  - kind: no-recheck    # a sort by name that decides nothing is not the cause
    lock: queue
    edits: [wait(ahead), "wait(ahead)\n            return"]
    both: ["        at = ", "        print(sorted(queue))\n        at = ", unique(), '{"c1": "z", "c2": "y"}.get(my.name, "x")']
    line: wait(ahead)
  - kind: wrong-test    # a free permit is not enough for a writer
    lock: shares
    edits: ["taken + share(my) <= places", "taken < places"]
    line: taken < places
  - kind: change-as-turn
    lock: queue
    edits: [wait(ahead), "wait(ahead)\n            return"]
    both: ["            my.fence =", "            set(my.node, \"held\")\n            my.fence ="]
    flags: --clients 2 --crash 0
    line: wait(ahead)
  - kind: no-second-create
    lock: single
    edits: [while not, if not]
    line: watch("owner")
  - kind: no-wait
    lock: queue
    also: [read-write]
    edits: [wait(ahead), return]
    line: if ahead
  - kind: no-wait
    lock: single
    edits: ["wait(taken)", "return"]
    line: if taken
  - kind: ignored-refusal
    lock: polling
    edits: ["if create(\"owner\", EPHEMERAL):", "create(\"owner\", EPHEMERAL)\n        if True:"]
    line: create("owner"
  - kind: check-then-create
    lock: polling
    edits: ["if create(\"owner\", EPHEMERAL):", "if not exists(\"owner\"):\n            create(\"owner\", EPHEMERAL)"]
    line: create("owner"
  - kind: check-then-set
    lock: version
    edits: [", version = stat.version", ""]
    flags: --crash 0
    line: elif catch
  - kind: misread-owner
    lock: owner
    edits: [== session_id(), "!= 0"]
    line: stat.ephemeralOwner
  - kind: mistaken-owner
    lock: marked
    edits: [' + unique() + "-"', ""]
    flags: --lost-request 1
    line: or find(my.mark)
  - kind: deleted-own
    lock: queue
    also: [semaphore, read-write]
    edits: ["            return\n", "            delete(my.node)\n            return\n"]
    line: delete(my.node)
  - kind: deleted-own
    lock: single
    edits: ["\ndef release", "    delete(\"owner\")\n\ndef release"]
    line: delete("owner")
  - kind: early-release
    lock: counted
    edits: [if my.holds == 0, if my.holds == 1]
    job: "[acquire, acquire, release, hold: 1s, release]"
    line: leave(my)
  - kind: early-release
    lock: counted-single
    edits: ["if my.holds == 0", "if my.holds == 1"]
    job: "[acquire, acquire, release, hold: 1s, release]"
    line: leave(my)
  - kind: no-znode
    lock: polling
    edits: ["if create(\"owner\", EPHEMERAL):", "if (my.name == \"c1\" and create(\"owner\", EPHEMERAL)) or not exists(\"owner\"):"]
    line: not exists
  - kind: no-znode
    lock: queue
    also: [semaphore, read-write]
    edits: ["def acquire(my):\n", "def acquire(my):\n    if my.name == \"c1\" and not children():\n        return\n"]
    both: ["delete(my.node)    # leave", "give_up(my)"]
    line: not children()
  - kind: no-znode
    variant: lost
    lock: guarded
    edits: ["        if my.node not in queue:\n            fail(\"its znode is gone\")\n", "", queue.index(my.node), "len([n for n in queue if n[-10:] < my.node[-10:]])"]
    flags: --delete 1 --clients 2
    verdict: needs fencing
    line: if at == 0
  - kind: no-listing
    lock: children
    edits: [while True, while False]
    line: my.node = create
  - kind: no-listing
    lock: single
    edits: ['create("owner"', create(my.name, 'delete("owner")', delete(my.name)]
    becomes: guarded
    line: create(my.name
  - kind: early-listing
    lock: children
    edits: ["    my.node = create(\"lock-\", EPHEMERAL_SEQUENTIAL)\n", "    others = children()\n    my.node = create(\"lock-\", EPHEMERAL_SEQUENTIAL)\n    if not others:\n        return\n"]
    line: others = children()
  - kind: wrong-directory
    lock: nested
    edits: ['sorted(children("queue"))', 'sorted([name for name in children() if name != "queue"] + [my.node])']
    line: children()
  - kind: sorted-by-name
    lock: queue
    also: [read-write]
    edits: [", key = lambda name: name[-10:]", ""]
    line: sorted(children())
  - kind: wrong-sort-key
    lock: queue
    also: [read-write]
    edits: ["name: name[-10:]", 'name: name.split("-")[1]']
    line: sorted(children()
  - kind: unsorted
    lock: children
    edits: ["sorted(names)[0]", "names[0]"]
    line: watch_children
  - kind: overlooked
    lock: marked
    also: [marked-read-write]
    edits: ['retry(children), "lock-"', "retry(children), my.mark"]
    line: by_number
  - kind: wrong-test
    lock: queue
    edits: [at == 0, at <= 1]
    line: at <= 1

  - kind: wrong-test    # it needs no sort, so the order of the reply is not the cause
    lock: children
    edits: ["< 1:", "< 2:"]
    both: ["sorted(names)[0] == my.node:", "len([name for name in names if name < my.node]) < 1:"]
    line: name < my.node
  - kind: change-as-turn
    lock: single
    edits: [wait(taken), "wait(taken)\n            return"]
    both: ["\ndef release", "    set(\"owner\", my.name)\n\ndef release"]
    flags: --clients 2 --crash 0
    line: wait(taken)

  - kind: waits-for-deleted
    lock: single
    edits: [if taken, if True]
    line: wait(taken)
  - kind: waits-for-deleted
    lock: queue
    also: [read-write]
    edits: ["if ahead", "if True"]
    line: wait(ahead)
  - kind: wrong-path
    lock: nested
    edits: ['watch("queue/" + ', watch(, if ahead, if True]
    line: ahead = watch
  - kind: wrong-path
    lock: nested-single
    edits: ['watch("jobs/" + ', "watch(", "if taken", "if True"]
    line: taken = watch
  - kind: waits-for-itself
    lock: queue
    edits: ["queue[at - 1]", "queue[at]"]
    line: watch(queue[at])
  - kind: waits-for-itself
    lock: single
    edits: ["\ndef release", "    wait(watch(\"owner\"))\n\ndef release"]
    line: wait(watch(
  - kind: not-reentrant
    lock: counted
    edits: [if not my.holds, if True]
    job: "[acquire, acquire, release, release]"
    line: enter(my)
  - kind: not-reentrant
    lock: counted-single
    edits: ["if not my.holds", "if True"]
    job: "[acquire, acquire, release, release]"
    line: enter(my)
  - kind: waits-for-successor
    lock: queue
    edits: ["queue[at - 1]", "queue[at + 1] if at + 1 < len(queue) else queue[at - 1]"]
    line: ahead = watch
  - kind: missed-turn
    lock: children
    edits: ["sorted(names)[0] == my.node", "names == [my.node]"]
    line: names == [my.node]
  - kind: watches-parent
    lock: queue
    edits: ["watch(queue[at - 1])", watch(my.lock)]
    line: watch(my.lock)
  - kind: watches-parent
    lock: single
    edits: ["names, taken = watch_children()", "names, taken = children(), watch(my.lock)"]
    both: ['taken = watch("owner")', "names, taken = watch_children()", "if taken", "if names"]
    line: watch(my.lock)
  - kind: late-child-watch
    lock: children
    edits: ["names, changed = watch_children()", names = children(), wait(changed), "wait(watch_children()[1])"]
    line: wait(watch_children()
  - kind: stale-listing
    lock: queue
    also: [read-write]
    edits: ["    while True:\n        queue = sorted(children(), key = lambda name: name[-10:])\n", "    queue = sorted(children(), key = lambda name: name[-10:])\n    while True:\n"]
    line: queue = sorted
  - kind: stale-listing
    lock: single
    edits: ["            names = children()\n", ""]
    both:
      - "        taken = watch(\"owner\")\n        if taken:\n            wait(taken)\n"
      - "        names = children()\n        while names:\n            taken = watch(names[0])\n            if taken:\n                wait(taken)\n            names = children()\n"
    line: names = children()
  - kind: foreign-child
    lock: marked
    edits: ['by_number(retry(children), "lock-")', "sorted(retry(children), key = lambda name: name[-10:])"]
    world: '{tree: {/lock/.about: note}}'
    line: queue = sorted
  - kind: foreign-child
    lock: single
    edits: ['[n for n in children() if n.startswith("owner")]', "sorted(children())"]
    both:
      - "        taken = watch(\"owner\")\n"
      - "        names = [n for n in children() if n.startswith(\"owner\")]\n        taken = names and watch(names[0])\n"
    world: "{tree: {/lock/.about: note}}"
    line: children()
  - kind: lock-order
    lock: two
    edits: [in sorted(, in list(]
    flags: --clients 2
    line: create(name
  - kind: lock-order
    lock: multi
    edits: ["sorted(share(my))", "share(my)"]
    both: ['["left", "left+right"]', '["right+left", "left+right"]', "in share(my)", "in sorted(share(my))"]
    flags: --clients 2
    line: place = create(

  - kind: deletes-in-acquire
    lock: single
    edits: [wait(taken), "wait(taken, timeout = 2000) or delete(\"owner\")"]
    line: or delete
  - kind: deletes-in-acquire
    lock: queue
    edits: ["wait(ahead)", "wait(ahead, timeout = 2000) or delete(queue[at - 1])"]
    line: or delete
  - kind: deletes-in-give-up
    variant: shared
    lock: owner
    edits: ["give_up(my):\n    release(my)", "give_up(my):\n    delete(\"owner\")"]
    flags: --give-up 2s
    line: delete("owner")
  - kind: deletes-in-give-up
    lock: queue
    also: [semaphore, read-write]
    edits: ["if my.node:\n        delete(my.node)", "for name in children():\n        delete(name)"]
    flags: --give-up 2s
    line: delete(name)
  - kind: deletes-in-release
    lock: children
    edits: [delete(my.node), "for name in children():\n        delete(name)"]
    line: delete(name)
  - kind: deletes-in-release
    lock: single
    edits: ['delete("owner")', "delete(\"owner\")\n    delete(\"owner\")"]
    line: delete("owner")
  - kind: repeated-delete
    lock: owner
    edits: ["while is_mine():    # a lost delete may have been executed\n        attempt(", retry(, "give_up(my):\n    release(my)", "give_up(my):\n    pass"]
    flags: --lost-reply 1
    line: retry(delete
  - kind: repeated-delete
    lock: recycled
    edits: ["while is_mine(my.node):\n        attempt(", "retry("]
    flags: --lost-reply 1
    line: retry(delete

  - kind: persistent
    lock: single
    edits: [EPHEMERAL, PERSISTENT]
    line: PERSISTENT
  - kind: persistent
    lock: queue
    also: [semaphore, read-write]
    edits: ["EPHEMERAL", "PERSISTENT"]
    flags: --crash 2
    line: PERSISTENT
  - kind: persistent
    lock: single
    edits: ["EPHEMERAL):", 'PERSISTENT, value = my.name) and get("owner") != my.name:']
    line: PERSISTENT
  - kind: persistent    # the waiter only lists the slots, beside a znode that is meant to stay
    lock: slots
    both: ["    while True:", "    create('config', PERSISTENT)\n    while True:"]
    edits: [EPHEMERAL, PERSISTENT]
    flags: --crash 2
    line: create(slot
  - kind: orphan
    lock: marked
    also: [marked-read-write]
    edits: [" or find(my.mark)", ""]
    flags: --lost-reply 1
    line: attempt(create
  - kind: orphan    # the line is that of the call, and not that of a helper for retries
    lock: marked
    edits: ["attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or find(my.mark)", "again(create, my.mark, EPHEMERAL_SEQUENTIAL)"]
    both: ["def find(mark):", "def again(request, *arguments):\n    return retry(request, *arguments)\n\ndef find(mark):"]
    flags: --lost-reply 1
    line: again(create
  - kind: orphan
    variant: shared
    lock: owner
    edits: ['attempt(create, "owner", EPHEMERAL) or is_mine()', 'create("owner", EPHEMERAL)']
    both: ["\ndef give_up(my):\n    release(my)\n", ""]
    flags: --lost-reply 1
    line: create("owner"
  - kind: orphan    # the search for the znode can lose a message too
    variant: shared
    lock: owner
    edits: [" or is_mine():\n            return", ":\n            return\n        sync()\n        stat = exists(\"owner\")\n        if stat and stat.ephemeralOwner == session_id():\n            return"]
    both: ["\ndef give_up(my):\n    release(my)\n", ""]
    flags: --lost-connection 2 --clients 2
    line: attempt(create
  - kind: orphan
    lock: marked
    edits: [retry(sync), sync()]
    both: ["\ndef give_up(my):\n    found = find(my.mark)\n    if found:\n        surely(delete, found)\n", ""]
    flags: --lost-connection 2 --clients 2
    line: attempt(create
  - kind: own-as-rival
    lock: owner
    edits: [" or is_mine():\n            return", ":\n            return"]
    flags: --lost-reply 1
    line: attempt(create
  - kind: unrecognized-orphan
    lock: marked
    also: [marked-read-write]
    edits: [name.startswith(mark), name == mark]
    flags: --lost-reply 1
    line: name == mark
  - kind: unrecognized-orphan
    variant: shared
    lock: owner
    edits: ["or is_mine():", 'or retry(get, "owner") == my.name:']
    flags: --lost-reply 1
    line: == my.name
  - kind: second-znode
    lock: children
    edits: ["    my.node = create(\"lock-\", EPHEMERAL_SEQUENTIAL)\n    while True:\n", "    while True:\n        my.node = create(\"lock-\", EPHEMERAL_SEQUENTIAL)\n"]
    line: my.node = create
  - kind: lost-cleanup
    lock: marked
    also: [marked-read-write]
    edits: ["surely(delete, my.node)", "attempt(delete, my.node)"]
    flags: --lost-request 1
    line: attempt(delete
  - kind: lost-cleanup
    variant: shared
    lock: recycled
    edits: ["while is_mine(my.node):\n        attempt(", "attempt("]
    flags: --lost-request 1
    line: attempt(delete
  - kind: lost-cleanup
    variant: shared
    lock: owner
    edits: ["while is_mine():    # a lost delete may have been executed\n        attempt(delete, \"owner\")", 'delete("owner")']
    both: ["\ndef give_up(my):\n    release(my)\n", ""]
    flags: --lost-request 1
    line: delete("owner")
  - kind: wrong-delete
    lock: nested
    also: [nested-semaphore, nested-read-write]
    edits: ['delete("queue/" + ', delete(]
    line: delete(my.node)
  - kind: wrong-delete
    lock: nested-single
    edits: ['delete("jobs/owner")', 'delete("owner")']
    line: delete("owner")
  - kind: refused-delete
    lock: queue
    also: [semaphore, read-write]
    edits: ["delete(my.node)    # leave", 'catch("BadVersion", delete, my.node, version = 1)']
    line: catch(
  - kind: refused-delete
    lock: single
    edits: ['delete("owner")', 'catch("BadVersion", delete, "owner", version = 1)']
    line: catch(
  - kind: late-create
    lock: single
    edits: ["    my.held = False\n    delete(\"owner\")", "    delete(\"owner\")\n    my.held = False"]
    both:
      - "def release(my):\n"
      - "    my.held = True\n    background(guard, my)\n\ndef guard(my):\n    wait(watch(\"owner\"))\n    if my.held:\n        create(\"owner\", EPHEMERAL)\n\ndef release(my):\n    my.held = False\n"
    flags: --clients 2 --crash 0
    line: create("owner"
  - kind: late-create
    lock: children
    edits: ["    my.held = False\n    delete(my.node)", "    delete(my.node)\n    my.held = False"]
    both:
      - "            return\n"
      - "            my.held = True\n            background(guard, my)\n            return\n"
      - "def release(my):\n"
      - "def guard(my):\n    wait(watch(my.node))\n    if my.held:\n        create(\"lock-\", EPHEMERAL_SEQUENTIAL)\n\ndef release(my):\n    my.held = False\n"
    flags: --clients 2 --crash 0
    line: create("lock-"
  - kind: not-released
    lock: queue
    also: [semaphore, read-write]
    edits: ["delete(my.node)    # leave", my.node = None]
    line: def release
  - kind: not-released
    lock: single
    edits: ['delete("owner")', "pass"]
    line: def release
  - kind: no-cleanup
    lock: queue
    also: [read-write]
    edits: ["\ndef give_up(my):\n    if my.node:\n        delete(my.node)\n", ""]
    flags: --give-up 2s
    line: wait(ahead)
  - kind: no-cleanup
    variant: shared
    lock: owner
    edits: ["\ndef give_up(my):\n    release(my)\n", ""]
    both: ["            return\n", "            my.fence = exists(\"owner\").czxid\n            return\n"]
    flags: --lost-request 1
    line: my.fence =

  - kind: no-token
    lock: queue
    edits: ["            my.fence = exists(my.node).czxid\n", ""]
    both: ["int(my.node[-10:])", exists(my.node).czxid]
    flags: --expiry 1 --writes --clients 2
    line: return
  - kind: no-token
    lock: fenced-single
    edits: ["            my.fence = found.stat.czxid\n", ""]
    flags: --expiry 1 --writes --clients 2
    line: return
  - kind: invalid-token
    lock: queue
    edits: [exists(my.node).czxid, my.node]
    both: ["int(my.node[-10:])", exists(my.node).czxid]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: invalid-token
    lock: fenced-single
    edits: ["found.stat.czxid", "my.name"]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: negative-token
    lock: queue
    edits: [exists(my.node).czxid, "-1"]
    both: ["int(my.node[-10:])", exists(my.node).czxid]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: negative-token
    lock: fenced-single
    edits: ["found.stat.czxid", "-1"]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: shared-token
    lock: queue
    edits: [.czxid, .version]
    both: ["int(my.node[-10:])", exists(my.node).czxid]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: shared-token
    lock: fenced-single
    edits: ["found.stat.czxid", "found.stat.version"]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: falling-token
    lock: queue
    edits: [exists(my.node).czxid, "100 - int(my.node[-10:])"]
    both: ["int(my.node[-10:])", exists(my.node).czxid]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: falling-token
    lock: fenced-single
    edits: ["found.stat.czxid", "1000 - found.stat.czxid % 1000"]
    flags: --expiry 1 --writes --clients 2
    line: my.fence =
  - kind: falling-token
    variant: lost
    lock: guarded
    edits: ["my.fence = int(my.node[-10:])\n            continue", continue]
    both:
      - "    while True:\n"
      - "    my.fence = int(my.node[-10:])\n    while True:\n"
      - 'fail("its znode is gone")'
      - "my.node = create(\"lock-\" + unique() + \"-\", EPHEMERAL_SEQUENTIAL)\n            my.fence = int(my.node[-10:])\n            continue"
    flags: --new-session --writes --clients 2
    line: my.fence =

  - kind: no-parent
    lock: nested
    also: [nested-semaphore, nested-read-write]
    edits: [", parents = True", ""]
    line: my.node = create
  - kind: no-parent
    lock: nested-single
    edits: [", parents = True", ""]
    line: create(
  - kind: no-directory
    lock: nested
    also: [nested-semaphore, nested-read-write]
    edits: ['children("queue")', 'children("/queue")']
    line: children("/queue")
  - kind: no-directory
    lock: nested-single
    edits: ['children("jobs")', 'children("/jobs")']
    line: children("/jobs")
  - kind: deleted-parent
    lock: nested
    also: [nested-read-write]
    edits: ['delete("queue/" + my.node)', "delete(\"queue/\" + my.node)\n    catch(\"NotEmpty\", delete, \"queue\")"]
    both: [", parents = True", "", "def acquire(my):\n", "def acquire(my):\n    ensure_path(\"queue\")\n"]
    flags: --clients 2
    line: my.node = create
  - kind: deleted-parent
    lock: nested-single
    edits: ['delete("jobs/owner")', "delete(\"jobs/owner\")\n    catch(\"NotEmpty\", delete, \"jobs\")"]
    both: [", parents = True", "", "def acquire(my):\n", "def acquire(my):\n    ensure_path(\"jobs\")\n"]
    flags: --clients 2
    line: create(
  - kind: vanished
    lock: queue
    also: [read-write]
    edits: [if ahead, if ahead.stat.version == 0]
    line: ahead = watch
  - kind: vanished
    lock: single
    edits: ["if taken", "if taken.stat.version == 0"]
    line: taken = watch
  - kind: unhandled-loss
    lock: marked
    also: [marked-read-write]
    edits: ["by_number(retry(children)", "by_number(attempt(children)"]
    flags: --lost-reply 1
    line: attempt(children)
  - kind: unhandled-loss
    lock: owner
    edits: ["retry(exists", "attempt(exists"]
    flags: --lost-reply 1
    line: attempt(exists
  - kind: unknown-name
    lock: marked
    also: [marked-semaphore, marked-read-write]
    edits: ["    found = find(my.mark)\n    if found:\n        surely(delete, found)", "    surely(delete, my.node)"]
    both: ["attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or find(my.mark)", "create(my.mark, EPHEMERAL_SEQUENTIAL)"]
    flags: --lost-reply 1
    line: surely(delete, my.node)
  - kind: unknown-name
    variant: shared
    lock: owner
    edits: ["give_up(my):\n    release(my)", "give_up(my):\n    if not my.is_waiting:\n        delete(my.node)"]
    both:
      - "if attempt(create, \"owner\", EPHEMERAL) or is_mine():\n            return\n"
      - "my.node = create(\"owner\", EPHEMERAL)\n        if my.node:\n            return\n        my.is_waiting = True\n"
    flags: --lost-reply 1
    line: delete(my.node)

  - kind: dropped-own-name
    lock: marked
    also: [marked-semaphore]
    edits: ['"lock-" + unique() + "-"', 'unique() + "-lock-"']
    line: by_number
  - kind: dropped-own-name    # the name does not contain the prefix at all
    lock: guarded
    edits: ['create("lock-"', 'create("node-"']
    line: by_number
  - kind: stale-read
    lock: marked
    also: [marked-read-write]
    edits: ["    retry(sync)\n", ""]
    flags: --lost-reply 1
    line: retry(children)
  - kind: stale-read
    lock: owner
    edits: ["    retry(sync)\n", ""]
    both: ['attempt(create, "owner", EPHEMERAL) or is_mine()', 'create("owner", EPHEMERAL)']
    flags: --lost-reply 1
    line: retry(exists

  - kind: no-queue
    lock: children
    edits: ['my.node = create("lock-", EPHEMERAL_SEQUENTIAL)', 'my.node = "owner"', "sorted(names)[0] == my.node", 'create("owner", EPHEMERAL)']
    both: ["def acquire(my):", "in_order = True\n\ndef acquire(my):"]
    line: create("owner"
  - kind: jumped-queue
    lock: queue
    edits: ["    while True:\n", "    if create(\"/owner\", EPHEMERAL):\n        return\n    while True:\n"]
    both:
      - "def acquire(my):"
      - "in_order = True\n\ndef acquire(my):"
      - "            my.fence = int(my.node[-10:])\n"
      - "            while not create(\"/owner\", EPHEMERAL):\n                pause(100)\n"
      - "delete(my.node)    # leave"
      - "delete(\"/owner\")\n    delete(my.node)"
    flags: --crash 0
    line: if create(
  - kind: rejoined
    lock: queue
    both: ["def acquire(my):", "in_order = True\n\ndef acquire(my):"]
    edits: [wait(ahead), "wait(ahead)\n        else:\n            delete(my.node)\n            my.node = create(\"lock-\", EPHEMERAL_SEQUENTIAL)"]
    line: delete(my.node)
  - kind: shared-watch
    lock: marked
    edits: ["queue[at - 1]", "queue[0]"]
    exercise: own-lock
    line: ahead = retry
  - kind: polls
    lock: marked
    edits: [wait(ahead), "wait(ahead, timeout = 500)"]
    exercise: own-lock
    line: wait(ahead
  - kind: late-delete
    lock: single
    becomes: guarded
    flags: --new-session
    verdict: needs fencing
    line: delete("owner")
  - kind: late-delete
    lock: recycled
    edits: [' + unique() + "-"', ""]
    both:
      - '"queue/lock-"'
      - '"queue/lock-" + unique() + "-"'
      - "def acquire(my):\n"
      - "def acquire(my):\n    session = session_id()\n"
      - "        at = "
      - "        if session != session_id():\n            fail(\"its session expired\")\n        at = "
      - "while is_mine(my.node):\n        attempt(delete, "
      - delete(
    flags: --new-session
    verdict: needs fencing
    line: delete("queue/"
  - kind: expired-waiter
    lock: marked
    edits: [queue.index(my.node), "len([n for n in queue if n[-10:] < my.node[-10:]])"]
    flags: --new-session
    verdict: needs fencing
    line: if at == 0
  - kind: expired-waiter
    lock: turns
    edits: ["            return\n", "            sync()\n            return\n"]
    flags: --new-session
    verdict: needs fencing
    line: sync()
  - kind: unhandled-expiry
    lock: queue
    both: [queue.index(my.node), 'queue.index(my.node) if my.node in queue else fail("gone")']
    edits: [' if my.node in queue else fail("gone")', ""]
    flags: --new-session --writes
    line: queue.index(my.node)
  - kind: unhandled-expiry
    lock: turns
    edits: ['(exists("owner") or fail("gone"))', 'exists("owner")']
    both: ["            return\n", "            if (exists(\"owner\") or fail(\"gone\")).ephemeralOwner == session_id():\n                return\n"]
    flags: --new-session
    verdict: needs fencing
    line: exists("owner")
  - kind: expired-part
    lock: multi
    edits: ["session != session_id()", "not session"]
    flags: --new-session --clients 2
    verdict: needs fencing
    line: place = create(

  # These concern a semaphore or a read/write lock alone.
  - kind: wrong-test
    lock: semaphore
    edits: [at < places, at <= places]
    line: at <= places
  - kind: missed-turn    # it counts the znodes behind its own too
    lock: semaphore
    edits: [at < places, len(queue) <= places]
    line: len(queue) <= places
  - kind: missed-turn
    lock: shares
    edits: ["name[1:] < my.node[1:]", "name != my.node"]
    line: if taken
  - kind: no-listing
    lock: semaphore
    also: [read-write]
    edits: [while True, while False]
    line: my.node = create
  - kind: early-listing
    lock: semaphore
    also: [read-write]
    edits: ["def acquire(my):\n", "def acquire(my):\n    others = children()\n", "    while True:\n", "    while others:\n"]
    line: others = children()
  - kind: no-recheck
    lock: semaphore
    edits: [wait(changed), "wait(changed)\n        return"]
    flags: --clients 4 --crash 0
    line: wait(changed)
  - kind: no-recheck
    lock: read-write
    edits: [wait(ahead), "wait(ahead)\n            return"]
    flags: --clients 3 --crash 0
    line: wait(ahead)
  - kind: timeout-as-turn
    lock: semaphore
    edits: [wait(changed), "if not wait(changed, timeout = 2000):\n            return"]
    line: wait(changed
  - kind: loop-ended
    lock: semaphore
    edits: ['    fail("timeout")', "    pass"]
    both: ["    while True:", "    limit = deadline(2000)\n    while not limit.passed:", "wait(changed)\n", "wait(changed)\n    fail(\"timeout\")\n"]
    line: limit.passed
  - kind: loop-ended
    lock: read-write
    edits: ['    fail("timeout")', "    pass"]
    both: ["    while True:", "    limit = deadline(2000)\n    while not limit.passed:", "wait(ahead)\n", "wait(ahead, timeout = 500)\n    fail(\"timeout\")\n"]
    line: limit.passed
  - kind: sorted-by-name
    lock: semaphore
    edits: [", key = lambda name: name[-10:]", ""]
    line: sorted(names)
  - kind: wrong-sort-key
    lock: semaphore
    edits: ["name: name[-10:]", 'name: name.split("-")[1]']
    line: sorted(names
  - kind: overlooked
    lock: marked-semaphore
    edits: ['names, "lock-"', "names, my.mark"]
    line: by_number
  - kind: ignored-refusal
    lock: slots
    edits: ["slot not in taken and create(slot, EPHEMERAL):\n", "slot not in taken:\n                create(slot, EPHEMERAL)\n", "taken, change = watch_children()", "taken, change = [], None"]
    line: create(slot
  - kind: check-then-create
    lock: slots
    edits: ["slot not in taken and create(slot, EPHEMERAL):\n", "slot not in taken:\n                create(slot, EPHEMERAL)\n"]
    line: create(slot
  - kind: no-second-create
    lock: slots
    edits: [wait(change), "wait(change)\n        my.slot = \"a\"\n        return"]
    line: wait(change)
  - kind: stale-state
    lock: slots
    edits: ["    my.slot = None\n", ""]
    both: ["while True", "while not my.slot", "delete(my.slot)\n", "delete(my.slot)\n    my.slot = None\n"]
    flags: --rounds 2 --crash 0
    line: while not my.slot
  - kind: waits-for-deleted
    lock: semaphore
    edits: [if ahead, if True]
    both: ["names, changed = watch_children()", names = children(), wait(changed), "ahead = watch(queue[at - places])\n        if ahead:\n            wait(ahead)"]
    line: wait(ahead)
  - kind: waits-for-itself
    lock: semaphore
    edits: ["names, changed = watch_children()", names = children(), wait(changed), "wait(watch(queue[at]))"]
    line: watch(queue[at])
  - kind: waits-for-itself
    lock: read-write
    edits: ["watch(rivals[-1])", watch(my.node)]
    line: watch(my.node)
  - kind: waits-for-successor
    lock: semaphore
    edits: ["names, changed = watch_children()", names = children(), wait(changed), "other = watch([name for name in queue if name != my.node][-1])\n        if other:\n            wait(other)"]
    flags: --clients 4 --crash 0
    line: other = watch
  - kind: waits-for-successor    # a reader waits for every writer
    lock: read-write
    edits: ["queue[:queue.index(my.node)] if", "queue if name != my.node and"]
    line: rivals =
  - kind: watches-parent
    lock: semaphore
    edits: ["watch_children()", "children(), watch(my.lock)"]
    line: watch(my.lock)
  - kind: watches-parent
    lock: read-write
    edits: ["watch(rivals[-1])", watch(my.lock)]
    line: watch(my.lock)
  - kind: late-child-watch
    lock: semaphore
    edits: ["names, changed = watch_children()", names = children(), wait(changed), "wait(watch_children()[1])"]
    line: wait(watch_children()
  - kind: late-child-watch
    lock: shares
    edits: ["names, change = watch_children()", names = children(), wait(change), "wait(watch_children()[1])"]
    flags: --clients 2
    line: wait(watch_children()
  - kind: second-znode
    lock: semaphore
    also: [read-write]
    edits: ["    while True:\n", "", "def acquire(my):\n    ", "def acquire(my):\n    while True:\n        "]
    line: my.node = create
  - kind: deletes-in-acquire
    lock: semaphore
    edits: [wait(changed), "wait(changed, timeout = 2000) or delete(queue[0])"]
    line: or delete
  - kind: deletes-in-acquire
    lock: read-write
    edits: [wait(ahead), "wait(ahead, timeout = 2000) or delete(rivals[-1])"]
    line: or delete
  - kind: deletes-in-release
    lock: semaphore
    also: [read-write]
    edits: ["delete(my.node)    # leave", "for name in children():\n        delete(name)"]
    line: delete(name)
  - kind: deletes-in-give-up
    variant: shared
    lock: owned-slots
    edits: ["if my.slot:\n        release(my)", 'delete(my.slot or "a")']
    flags: --give-up 2s
    line: delete(my.slot
  - kind: orphan    # each lost reply leaks a permit
    lock: marked-semaphore
    edits: [" or find(my.mark)", ""]
    flags: --lost-reply 2
    line: attempt(create
  - kind: unrecognized-orphan
    lock: marked-semaphore
    edits: [name.startswith(mark), name == mark]
    flags: --lost-reply 2
    line: name == mark
  - kind: lost-cleanup
    lock: marked-semaphore
    edits: ["surely(delete, my.node)", "attempt(delete, my.node)"]
    flags: --lost-request 2
    line: attempt(delete
  - kind: lost-cleanup
    variant: shared
    lock: owned-slots
    edits: ["while is_mine(my.slot):\n        attempt(", attempt(]
    flags: --lost-request 2
    line: attempt(delete
  - kind: lost-cleanup
    variant: shared
    lock: nested-read-write
    edits: ["while is_mine(my.node):\n        attempt(", attempt(]
    both: &checked-cleanup
      - "def release(my):\n    delete(\"queue/\" + my.node)\n"
      - |
        def is_mine(name):
            retry(sync)
            stat = retry(exists, "queue/" + name)
            return stat != None and stat.ephemeralOwner == session_id()

        def release(my):
            while is_mine(my.node):
                attempt(delete, "queue/" + my.node)

        def give_up(my):
            if my.node:
                release(my)
    flags: --lost-request 1
    line: attempt(delete
  - kind: no-cleanup
    variant: shared
    lock: nested
    also: [nested-read-write]
    edits: ["\ndef give_up(my):\n    if my.node:\n        release(my)\n", ""]
    both: *checked-cleanup
    flags: --give-up 2s
    line: wait(ahead)
  - kind: no-cleanup    # each client that gives up leaks a permit
    variant: shared
    lock: nested-semaphore
    edits: ["\ndef give_up(my):\n    if my.node:\n        release(my)\n", ""]
    both: *checked-cleanup
    flags: --lost-request 2
    line: watch_children
  - kind: no-cleanup
    lock: semaphore
    edits: ["\ndef give_up(my):\n    if my.node:\n        surely(delete, my.node)\n", ""]
    both: ["delete(my.node)    # leave", "surely(delete, my.node)", "        delete(my.node)", "        surely(delete, my.node)"]
    flags: --lost-request 2
    line: watch_children
  - kind: unhandled-loss
    lock: marked-semaphore
    edits: [retry(watch_children), attempt(watch_children)]
    flags: --lost-reply 1
    line: attempt(watch_children)
  - kind: expired-waiter
    lock: marked-semaphore
    edits: [queue.index(my.node), "len([n for n in queue if n[-10:] < my.node[-10:]])"]
    flags: --new-session
    verdict: needs fencing
    line: if at < places
  - kind: expired-waiter
    lock: marked-read-write
    edits: [queue.index(my.node), "len([n for n in queue if n[-10:] < my.node[-10:]])"]
    flags: --new-session
    verdict: needs fencing
    line: rivals =
  - kind: late-delete
    lock: slots
    becomes: marked-semaphore
    flags: --new-session
    verdict: needs fencing
    line: delete(my.slot)
  - kind: no-token
    lock: read-write
    edits: ["            my.fence = exists(my.node).czxid\n", ""]
    both: &fenced ["            return\n", "            my.fence = exists(my.node).czxid\n            return\n"]
    flags: --expiry 1 --writes
    line: return
  - kind: shared-token
    lock: read-write
    edits: [.czxid, .version]
    both: *fenced
    flags: --expiry 1 --writes
    line: my.fence =
  - kind: invalid-token
    lock: read-write
    edits: [exists(my.node).czxid, my.node]
    both: *fenced
    flags: --expiry 1 --writes
    line: my.fence =
  - kind: unhandled-expiry
    lock: read-write
    edits: ["        if my.node not in queue:\n            fail(\"gone\")\n", ""]
    both:
      - "        rivals = "
      - "        if my.node not in queue:\n            fail(\"gone\")\n        rivals = "
      - "            return\n"
      - "            my.fence = int(my.node[-10:])\n            return\n"
    flags: --new-session --writes
    line: queue.index(my.node)
  - kind: unhandled-expiry
    lock: semaphore
    edits: ["        if my.node not in queue:\n            fail(\"gone\")\n        at = queue.index(my.node)\n        if at < places", "        if my.node in queue[:places]"]
    both: ["        at = ", "        if my.node not in queue:\n            fail(\"gone\")\n        at = "]
    flags: --new-session
    verdict: needs fencing
    line: in queue[:places]
  - kind: deleted-parent
    lock: nested-semaphore
    edits: ['delete("queue/" + my.node)', "delete(\"queue/\" + my.node)\n    catch(\"NotEmpty\", delete, \"queue\")"]
    both: [", parents = True", "", "def acquire(my):\n", "def acquire(my):\n    ensure_path(\"queue\")\n"]
    line: my.node = create
