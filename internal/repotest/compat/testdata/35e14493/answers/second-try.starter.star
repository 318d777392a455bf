in_order = True

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    if my.locked:
        fail("deadlock: the client already holds the lock")
    wait_in_line(my)
    my.locked = True
    return "it has the lowest sequence number"

# Called to release the lock.
def release(my):
    give_back(my)
    my.locked = False

def wait_in_line(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL, parents = True)
    while my.place == LOST:  # the create may have succeeded
        my.place = attempt(find_or_create, my.mark)
    while True:
        queue = by_number(children(), "lock-")
        if my.place not in queue:
            queue = by_number(list(queue) + [my.place], "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure and not wait(departure).type:
            fail("its session expired")

def find_or_create(mark):
    return find(mark) or create(mark, EPHEMERAL_SEQUENTIAL)

def find(mark):
    sync()  # this server may not have applied the create yet
    for name in children():
        if name.startswith(mark):
            return name

def give_back(my):
    if not surely(delete, my.place):
        fail("its znode was deleted")
