"""A try-lock in the style of kazoo, with a new token for each attempt and sequence numbers as integers."""

def number(name):
    return int(name[-10:])

def acquire(my):
    delay = 100
    while True:
        my.node = create(unique() + "__lock__", ephemeral = True, sequence = True)
        mine = number(my.node)
        if not [c for c in get_children() if number(c) < mine]:
            return
        delete(my.node)
        pause(delay)
        delay *= 2

def release(my):
    delete(my.node)
