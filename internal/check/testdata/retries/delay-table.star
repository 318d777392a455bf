DELAYS = [50, 200, 1000]

def acquire(my):
    n = 0
    while not create("mutex", EPHEMERAL):
        pause(DELAYS[min(n, len(DELAYS) - 1)])
        n += 1

def release(my):
    delete("mutex")
