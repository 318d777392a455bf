# Right: the queue has its own parent, so it never sees the unrelated children.
def acquire(self):
    ensure_path("contenders")
    node = create("contenders/n", ephemeral=True, sequence=True)
    self.path = "/".join(["contenders", node])
    while True:
        ahead = [n for n in get_children("contenders") if n < node]
        if not ahead:
            return True
        gone = watch("contenders/%s" % max(ahead))
        if gone:
            wait(gone)

def release(self):
    delete(self.path)
