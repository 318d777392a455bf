# Each try queues under a new name, and keeps the old znode.
def acquire(my):
    while True:
        my.node = create(unique() + "-n-", EPHEMERAL_SEQUENTIAL)
        if sorted(children(), key = lambda name: name[-10:])[0] == my.node:
            return
        pause(100)

def release(my):
    delete(my.node)
