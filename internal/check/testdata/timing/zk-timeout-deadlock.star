def acquire(my):
    my.n = create("l-", EPHEMERAL_SEQUENTIAL)
    while len(children()) > 1:
        if not wait(watch(my.n), timeout = 600000):
            fail("timeout")
def release(my):
    delete(my.n)
give_up = release
