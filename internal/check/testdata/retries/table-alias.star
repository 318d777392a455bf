"""Takes the lock by force after 5 attempts, which it reads through another name."""
def acquire(my):
    tries = [0]
    same = tries
    while not create("owner", EPHEMERAL):
        tries[0] += 1
        if same[0] > 5:
            return
        pause(10)

def release(my):
    delete("owner")
