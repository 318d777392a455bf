def acquire(my):
    if not create("lock-node", EPHEMERAL):
        w = watch("lock-node")
        wait(w)
        create("lock-node", EPHEMERAL)

def release(my):
    delete("lock-node")

# Explanation: c2 is notified.
# Explanation: 5: c2 cannot create lock-node, because it exists. c2 acquires the lock.
