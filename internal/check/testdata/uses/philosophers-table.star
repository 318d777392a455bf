# The table has five clients, but it takes six to exceed the permits.
places = 5
TABLE = {"c1": ["a", "b"], "c2": ["b", "c"], "c3": ["c", "d"], "c4": ["d", "e"], "c5": ["e", "a"]}

def forks(my):
    return TABLE[my.name]

def share(my):
    return forks(my)

def acquire(my):
    while True:
        t = transaction()
        for f in forks(my):
            t.create(f, EPHEMERAL)
        if catch("NodeExists", t.commit):
            return
        for f in forks(my):
            w = watch(f)
            if w:
                wait(w)
                break

def release(my):
    for f in forks(my):
        delete(f)
