"""Sorts whole names, so the tokens decide who is first."""

def acquire(my):
    my.node = create(unique() + "-", EPHEMERAL_SEQUENTIAL)
    while sorted(children())[0] != my.node:
        pause(100)

def release(my):
    delete(my.node)
