"""Replaces a list with ever shorter ones, until its first element is missing."""
def acquire(my):
    n = 5
    delays = [10]
    while not create("owner", EPHEMERAL):
        n -= 1
        delays = [10]
        delays *= n
        delays[0] = 20
        pause(10)

def release(my):
    delete("owner")
