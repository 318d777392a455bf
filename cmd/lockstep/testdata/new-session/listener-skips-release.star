# The listener comes too late for a delete that is already waiting for a connection.
def listen(my):
    wait(watch_state(LOST))
    my.lost = True

def acquire(my):
    while not create("owner", EPHEMERAL):
        taken = watch("owner")
        if taken:
            wait(taken)
    background(listen, my)

def release(my):
    if not my.lost:
        delete("owner")
