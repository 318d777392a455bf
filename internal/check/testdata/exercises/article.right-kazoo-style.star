# Right: waits for the highest number below its own, and always removes its znode.
def sequence(node):
    return int(node.rsplit("-", 1)[-1])

def acquire(self):
    self.node = create("{}-".format(unique()), "", ephemeral=True, sequence=True)
    while True:
        ahead = [n for n in get_children() if sequence(n) < sequence(self.node)]
        if len(ahead) == 0:
            return True
        _, stat, event = watch_data(max(ahead, key=sequence))
        if stat != None:
            wait(event)

def release(self):
    node, self.node = self.node, None
    if node:
        retry(delete, node)

give_up = release
