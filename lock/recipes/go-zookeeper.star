"""A model of the lock in go-zookeeper 1.0.4."""

load("queue-marked.star", give_back = "release", wait_in_line = "acquire")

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
