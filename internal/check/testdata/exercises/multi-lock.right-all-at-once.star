# Right: one transaction takes all of the locks, so a waiter holds none.
places = 1000

def share(self):
    return (self.mode or "lock").split("+")

def acquire(self):
    while True:
        txn = transaction()
        for name in share(self):
            txn.create(name, ephemeral=True)
        if catch("NodeExistsError", txn.commit):
            return True
        for name in share(self):
            taken = watch(name)
            if taken:
                wait(taken)
                break

def release(self):
    for name in share(self):
        delete(name)
