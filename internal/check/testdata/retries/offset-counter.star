def acquire(my):
    tries = 0
    while min(tries - 9, 1) < 1 and not create("mutex", EPHEMERAL):
        tries += 1
        pause(100)

def release(my):
    delete("mutex")
