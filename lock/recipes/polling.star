"""One ephemeral znode and no watch: each waiter tries again every 200 ms."""

def acquire(my):
    while not create("lock-node", EPHEMERAL):
        pause(200)

def release(my):
    delete("lock-node")
