def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while by_number(children(), "lock-")[0] != my.place:
        pause(1000)

def release(my):
    delete(my.place)
