"""Counts its attempts in a list, at a computed index."""
def acquire(my):
    x = [0, 0, 0]
    i = 0
    while not create("l", EPHEMERAL):
        x[i + 1] += 1
        pause(100 * x[1])
def release(my):
    delete("l")
