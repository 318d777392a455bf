"""A model of go-zookeeper 1.0.4's acquire only: its Unlock does not repeat a delete."""

load("queue-marked.star", "find_or_create", give_back = "release")

in_order = True
faulty = True

def acquire(my):
    if my.locked:
        fail("deadlock: the client already holds the lock")
    wait_in_line(my)                    # bug: a connection loss here leaves a znode that blocks the retry
    my.locked = True
    return "it has the lowest sequence number"

def release(my):
    give_back(my)
    my.locked = False

def wait_in_line(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL, parents = True)
    while my.place == LOST:             # the create may have succeeded
        my.place = attempt(find_or_create, my.mark)
    while True:
        queue = by_number(children(), "lock-")
        if my.place not in queue:       # the library does not notice that its znode is gone
            queue = by_number(list(queue) + [my.place], "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure and not wait(departure).type:
            fail("its session expired")
