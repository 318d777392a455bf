# Wrong: the znode blocks the queue until the client tries again, which it may never do.
load("queue.star", "release", join = "acquire")

def acquire(my):
    if my.place:
        delete(my.place)
    return join(my)
