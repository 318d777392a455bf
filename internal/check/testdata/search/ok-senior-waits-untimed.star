def acquire(my):
    while True:
        create(my.name, EPHEMERAL)
        names = sorted(children())
        if len(names) == 1:
            return
        if names[0] != my.name:
            delete(my.name)
            pause(1000)
        else:
            w = watch(names[1])
            if w:
                wait(w)

def release(my):
    delete(my.name)
