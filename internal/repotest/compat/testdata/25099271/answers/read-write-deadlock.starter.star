places = 1000

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    return enter(my, in_the_way)

def in_the_way(queue, place, kind):
    return [name for name in queue if name.startswith(kind) and name != place]

# Called once, before the first acquire.
def start(my):
    my.reads, my.writes = 0, 0  # hold count for each mode

# Called before each acquire. Returns the number of permits needed, or 0 for all.
def share(my):
    return 1 if my.mode == "read" else 0  # 0 means all permits

def enter(my, in_the_way):
    if my.mode == "read":
        return read(my, in_the_way)
    return write(my, in_the_way)

def read(my, in_the_way):
    if my.reads == 0:
        my.reading = create("read-", EPHEMERAL_SEQUENTIAL)
    if my.reads > 0 or my.writes > 0:
        my.reads += 1
        return "it is already a holder, so it skips the wait"
    wait_for(in_the_way, my.reading, "write-")
    my.reads += 1
    return "no writer is ahead of it"

def write(my, in_the_way):
    if my.reads > 0 and my.writes == 0:
        fail("cannot upgrade a read lock: it would wait for its own read znode")
    if my.writes == 0:
        my.writing = create("write-", EPHEMERAL_SEQUENTIAL)
        wait_for(in_the_way, my.writing, "")
    my.writes += 1
    return "it is first in the queue"

def in_the_way_too(queue, place, kind):
    return [name for name in queue[:queue.index(place)] if name.startswith(kind)]

def wait_for(in_the_way, place, kind):
    while True:
        queue = by_number(children(), "")  # readers and writers share one sequence
        others = in_the_way(queue, place, kind)
        if not others:
            return
        departure = watch(others[-1])
        if departure:
            wait(departure)

# Called to release the lock.
def release(my):
    if my.mode == "read":
        my.reads -= 1
    else:
        my.writes -= 1
    give_up(my)

# Called to clean up when acquire ends without the lock.
def give_up(my):
    # After a downgrade, keep the write znode so that queued writers stay blocked.
    if my.reads == 0:
        my.reading = leave(my.reading)
    if my.reads == 0 and my.writes == 0:
        my.writing = leave(my.writing)

def leave(place):
    if place:
        surely(delete, place)
    return None
