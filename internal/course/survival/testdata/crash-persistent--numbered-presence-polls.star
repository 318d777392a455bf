# the only sequential znodes are not the lock's, and waiters poll
def start(my):
    my.is_new = True

def acquire(my):
    if my.is_new:
        create("client-", EPHEMERAL_SEQUENTIAL)
        my.is_new = False
    while not create("owner", EPHEMERAL):
        pause(500)

def release(my):
    delete("owner")
