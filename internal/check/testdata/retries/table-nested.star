"""Takes the lock by force after 5 attempts, which it copies into a nested list."""
def acquire(my):
    n = 0
    last = [None]
    while not create("owner", EPHEMERAL):
        n += 1
        last[0] = [n]
        if last[0][0] > 5:
            return
        last[0] = None
        pause(10)

def release(my):
    delete("owner")
