# Right: a client has one znode, which it keeps until it holds the lock in no mode.
places = 1000

def share(self):
    return int(self.mode == "read")

def start(self):
    self.held = []

def acquire(self):
    kind = self.mode or "write"
    if not self.held:
        self.node = create(kind + "-", ephemeral=True, sequence=True)
        while True:
            earlier = [n for n in get_children() if n[-10:] < self.node[-10:]]
            blockers = sorted([n for n in earlier if "write" in (kind, n.split("-")[0])])
            if not blockers:
                break
            gone = watch(blockers[0])
            if gone:
                wait(gone)
    elif kind == "write" and "write" not in self.held:
        return False
    self.held.append(kind)

def release(self):
    self.held.remove(self.mode or "write")
    give_up(self)

def give_up(self):
    if self.node and not self.held:
        delete(self.node)
        self.node = None
