# Right: an ephemeral znode, with waiters that watch the parent's children.
def acquire(self):
    while not catch("NodeExistsError", create, "owner", self.name, ephemeral=True):
        names, changed = watch_children()
        if "owner" in names:
            wait(changed)
    return True

def release(self):
    delete(path="owner")
