# A client that comes back takes another client's znode in its former slot for its own.
places = 4

def share(my):
    return 1

def acquire(my):
    if my.slot and exists(my.slot):
        return
    while True:
        taken, w = watch_children()
        for slot in ["a", "b", "c", "d"]:
            if slot not in taken and create(slot, EPHEMERAL):
                my.slot = slot
                return
        wait(w)

def release(my):
    delete(my.slot)
