# marks its znode as abandoned; the next holder deletes it when it releases
def acquire(my):
    my.place = None
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        my.ahead = queue[:queue.index(my.place)]
        if not waits_for_any(my.ahead):
            return

def waits_for_any(names):
    for name in reversed(names):
        data, _, w = watch_data(name)
        if w and data != "gone":
            wait(w)
            return True

def release(my):
    for name in my.ahead + [my.place]:
        delete(name)

def give_up(my):
    if my.place:
        set(my.place, "gone")
