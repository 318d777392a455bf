def acquire(my):
    create("/client-" + my.name, EPHEMERAL)
    while not create("owner", EPHEMERAL):
        w = watch("owner")
        if w:
            wait(w)

def release(my):
    delete("owner")
