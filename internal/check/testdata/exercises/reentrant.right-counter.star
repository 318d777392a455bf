# Right: only the first acquire and the last release reach the server.
load("queue.star", "give_up", lock = "acquire", unlock = "release")

def acquire(my):
    if not my.count:
        lock(my)
    my.count = (my.count or 0) + 1

def release(my):
    my.count -= 1
    if my.count == 0:
        unlock(my)
