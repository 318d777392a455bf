"""A queue that gives each holder a fencing token."""

load("queue-marked.star", "give_up", "release", take = "acquire")

in_order = True

def acquire(my):
    why = take(my)
    znode = exists(my.place)
    if not znode:
        fail("its znode was deleted")
    my.fence = znode.czxid              # the creation zxid increases with each holder
    return why
