def acquire(my):
    while not create("lock-node", PERSISTENT):
        w = watch("lock-node")
        if w:
            if not wait(w, timeout = 5000):
                delete("lock-node")

def release(my):
    delete("lock-node")

# Explanation: 5: c2's wait times out after 5 s.
# Explanation: 6: c2 deletes lock-node.
# Explanation: c2 deleted c1's lock-node
