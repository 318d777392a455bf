# Wrong: the retry assumes that the znode ahead is its own, but another client may hold the lock.
load("queue-marked.star", "release", join = "acquire")

def acquire(my):
    if my.failed and my.place:
        my.failed = False
        return
    return join(my)

def give_up(my):
    my.failed = True
