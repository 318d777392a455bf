# Right: no client can join ahead of it, so it waits for each earlier znode in turn.
def acquire(self):
    self.node = create("lock-", ephemeral=True, sequence=True)
    for other in sorted(get_children(), reverse=True):
        if other >= self.node:
            continue
        gone = watch(other)
        if gone:
            wait(gone)
    return True

def release(self):
    delete(self.node)
