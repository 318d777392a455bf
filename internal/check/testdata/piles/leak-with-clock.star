def acquire(my):
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        if sorted(children())[0] == my.node:
            return
        pause(100)
        my.t = clock()
def release(my):
    delete(my.node)
