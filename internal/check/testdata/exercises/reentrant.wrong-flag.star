# Wrong: the inner release frees the lock.
load("queue.star", "give_up", lock = "acquire", unlock = "release")

def acquire(my):
    if not my.held:
        lock(my)
        my.held = True

def release(my):
    if my.held:
        my.held = False
        unlock(my)
