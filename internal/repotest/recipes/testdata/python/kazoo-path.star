from uuid import uuid4

def acquire(my):
    zk.ensure_path(my.lock)
    path = zk.create(my.lock + "/" + uuid4().hex + "-", b"", ephemeral=True, sequence=True)
    my.node = path.split("/")[-1]
    while True:
        names = zk.get_children(my.lock)
        names.sort(key=lambda n: n[-10:])
        if names[0] == my.node: return True
        pause(100)

def release(my):
    delete(my.node)
