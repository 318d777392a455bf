# Right: one request lists the queue and sets the watch, so no deletion is missed.
def acquire(self):
    self.node = create("lock-", ephemeral=True, sequence=True)
    names, changed = watch_children()
    while min(names) != self.node:
        wait(changed)
        names, changed = watch_children()
    return True

def release(self):
    delete(self.node)
