def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL) if len(children()) < 10 else creat("lock-")

def release(my):
    delete(my.place)
