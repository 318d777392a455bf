def acquire(my):
    my.node = create("n", EPHEMERAL_SEQUENTIAL)
    while True:
        names, w = watch_children()
        assert my.node in names, "lost my znode"
        names.sort(key=lambda n: int(n[1:]))
        if 0 <= names.index(my.node) < 1:
            return
        wait(w)

def release(my):
    assert my.node is not None
    delete(my.node)
    del my.node
