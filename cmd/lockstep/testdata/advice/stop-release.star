# A lock in one znode that releases by closing its session.
def acquire(my):
    while not create("lock", EPHEMERAL):
        w = watch("lock")
        if w:
            wait(w)

def release(my):
    stop()

def give_up(my):
    stop()
