# A waiter remembers each try.
def acquire(my):
    tries = []
    while not create("owner", EPHEMERAL):
        tries.append("x")
        pause(500)
    set("owner", "".join(tries))

def release(my):
    delete("owner")
