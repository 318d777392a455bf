def acquire(my):
    while not create("owner", EPHEMERAL):
        w = watch("owner")
        if w:
            wait(w)
    my.fence = exists("owner").czxid

def release(my):
    delete("owner")
