"""A model of go-zookeeper's acquire only, with the cleanup that it lacks."""

load("queue-marked.star", "find", give_back = "release", wait_in_line = "acquire")

in_order = True

def acquire(my):
    if my.locked:
        fail("deadlock: the client already holds the lock")
    wait_in_line(my)
    my.locked = True
    return "it has the lowest sequence number"

def release(my):
    give_back(my)
    my.locked = False

def give_up(my):
    place = retry(find, my.mark)        # my.place has no name if create got no reply
    if place and not my.locked:
        surely(delete, place)
