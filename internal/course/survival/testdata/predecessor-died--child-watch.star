def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, w = watch_children()
        if by_number(names, "lock-")[0] == my.place:
            return
        wait(w)

def release(my):
    delete(my.place)
