# Right: a client waits for each earlier znode whose mode conflicts with its own.
CONFLICTS = {"R": ("W",), "W": ("R", "W")}
places = 1000

def share(self):
    return {"read": 1}.get(self.mode, 0)

def acquire(self):
    kind = "R" if share(self) else "W"
    self.node = create(kind, ephemeral=True, sequence=True)
    for other in sorted(get_children()):
        if other[0] in CONFLICTS[kind] and int(other[1:], 10) < int(self.node[1:], 10):
            gone = watch(other)
            if gone:
                wait(gone)
    return True

def release(self):
    delete(self.node)
