"""A queue with unique znode names, so a client can recover from a lost create reply."""

load("queue.star", "release", "wait_for_turn", leave = "give_up")

in_order = True

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL, parents = True)
    while my.place == LOST:             # the create may have succeeded
        my.place = attempt(find_or_create, my.mark)
    return wait_for_turn(my)

def find_or_create(mark):
    return find(mark) or create(mark, EPHEMERAL_SEQUENTIAL)

def find(mark):
    sync()                              # this server may not have applied the create yet
    for name in children():
        if name.startswith(mark):
            return name

def give_up(my):
    while my.place == LOST:
        my.place = attempt(find, my.mark)
    leave(my)
