"""The counter looks like a statistic, but after three attempts the client takes the lock by force."""

def is_patient(tries):
    return tries < 4

def acquire(my):
    my.tries = 1
    while not create("owner", EPHEMERAL) and is_patient(my.tries):
        my.tries += 1
        pause(100 * my.tries)
    return "after %d tries" % my.tries

def release(my):
    delete("owner")
