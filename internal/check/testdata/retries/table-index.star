"""Indexes a list by the number of attempts, which is eventually out of range."""
def acquire(my):
    n = 0
    delays = [10, 10, 10, 10, 10]
    while not create("owner", EPHEMERAL):
        delays[n] = 20
        n += 1
        pause(delays[0])

def release(my):
    delete("owner")
