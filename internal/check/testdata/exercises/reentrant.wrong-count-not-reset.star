# Wrong: the count stays at 1 after the last release, so the next acquire skips the queue.
load("queue.star", "give_up", lock = "acquire", unlock = "release")

def acquire(my):
    if not my.count:
        lock(my)
    my.count = (my.count or 0) + 1

def release(my):
    if my.count > 1:
        my.count -= 1
    else:
        unlock(my)
