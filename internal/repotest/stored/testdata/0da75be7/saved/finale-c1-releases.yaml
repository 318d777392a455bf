title: Five faults (branch)
chapter: Your own lock
goal: See a lock survive the faults of the course, in the simulator and on real servers.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
text: |-
  A branch of the lesson finale:
  
  - 0.014 s: start c2
  - 0.042 s: release c1
world:
  servers: 3
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: queue-hardened-czxid.star
scripts:
  queue-hardened-czxid.star: |
    """A fair lock that handles a crash, a timeout and lost messages, and issues fencing tokens."""
    
    in_order = True                         # asks the check to test FIFO order
    
    def acquire(my):
        my.mark = "lock-" + unique() + "-"
        my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
        if my.place == LOST:                # the create may have succeeded
            retry(sync)                     # with several servers, this one may lag
            my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
        while True:
            queue = by_number(children(), "lock-")
            at = queue.index(my.place)
            if at == 0:
                znode = exists(my.place)
                if not znode:
                    fail("its znode was deleted")
                my.fence = znode.czxid      # a later znode has a higher czxid
                return "it has the lowest sequence number"  # for the log
            departure = watch(queue[at - 1])
            if departure:                   # false if the znode is already deleted
                wait(departure)
    
    def find(mark):
        for name in retry(children):        # retry repeats it until a reply arrives
            if name.startswith(mark):
                return name
    
    def release(my):
        surely(delete, my.place)            # also survives a lost request
    
    def give_up(my):
        if my.place == LOST:
            retry(sync)
        place = find(my.mark)
        if place:
            surely(delete, place)           # an abandoned znode would block the queue
processes: {c1: [wait, acquire, read, hold, write, release, wait, {try: [acquire, read, hold, write, release]}], c2: [acquire, read, hold, write, release, wait, {try: [acquire], else: [acquire]}, read, hold, write, release, wait, {try: [{acquire: {within: 3s}}, release]}, wait, acquire, read, hold, write, release, wait, acquire, hold, release], c3: [acquire, read, hold, write, release, wait, acquire, read, hold, write, release, wait, {try: [acquire], else: [acquire]}, read, write, release]}
job:
  - acquire
  - hold
  - release
script:
  - say: A holder crashes
  - say: Fault injection tests a lock by causing each failure on purpose.
  - start: c1
  - until: event 31
  - release: c1
  - until: event 56
  - start: c2
  - until: event 115
  - start: c3
  - until: event 162
  - release: c1
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1","c2"]
