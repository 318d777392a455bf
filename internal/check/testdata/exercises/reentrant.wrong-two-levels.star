# Wrong: it remembers only one nested acquire.
load("queue.star", "give_up", lock = "acquire", unlock = "release")

def acquire(my):
    if my.held:
        my.nested = True
    else:
        lock(my)
        my.held = True

def release(my):
    if my.nested:
        my.nested = False
    elif my.held:
        my.held = False
        unlock(my)
