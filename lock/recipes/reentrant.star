"""A reentrant queue lock that counts nested acquires locally."""

load("queue-marked.star", give_back = "release", leave = "give_up", wait_in_line = "acquire")

in_order = True

def start(my):
    my.count = 0                        # hold count

def acquire(my):
    if my.count == 0:
        why = wait_in_line(my)
    else:
        why = "this is a nested acquire"
    my.count += 1
    return why

def release(my):
    if my.count == 0:
        fail("it does not hold the lock")
    my.count -= 1
    if my.count == 0:                   # every acquire has been released
        give_back(my)

def give_up(my):
    if my.count == 0:
        leave(my)
