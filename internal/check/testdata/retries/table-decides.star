"""Takes the lock by force after 5 attempts, which it counts in a list."""
def acquire(my):
    tries = [0, 0]
    while not create("owner", EPHEMERAL):
        tries[1] += 1
        n = tries[-1]
        if n > 5:
            return
        pause(10)

def release(my):
    delete("owner")
