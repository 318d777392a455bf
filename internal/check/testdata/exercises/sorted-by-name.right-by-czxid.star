# Right: the transaction that created a znode also records the order of arrival.
def acquire(self):
    self.node = create(self.name, ephemeral=True)
    born = exists(self.node).czxid
    for other in sorted(get_children()):
        seen = watch(other)
        if seen and seen.stat.czxid < born:
            wait(seen)
    return True

def release(self):
    delete(self.node)
