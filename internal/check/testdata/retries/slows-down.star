QUICK_TRIES = 3

def acquire(my):
    tries = 0
    while not create("mutex", EPHEMERAL):
        tries = tries + 1
        if tries <= QUICK_TRIES:
            pause(100)
        else:
            pause(1000)

def release(my):
    delete("mutex")
