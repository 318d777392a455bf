def acquire(my):
    while exists("lock"):
        pause(100)
    create("lock", EPHEMERAL)

def release(my):
    delete("lock")

# Explanation: 2: c1 finds that lock does not exist.
# Explanation: 2: c2 finds that lock does not exist.
# Explanation: 4: c1 creates lock.
# Explanation: 4: c2 cannot create lock, because it exists. c2 acquires the lock.
