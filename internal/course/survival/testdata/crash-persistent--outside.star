# keeps its znode outside the lock's, and a marker inside
def acquire(my):
    create("a-" + my.name, EPHEMERAL)
    while not create("/owner", EPHEMERAL):
        w = watch("/owner")
        if w:
            wait(w)

def release(my):
    delete("/owner")
    delete("a-" + my.name)
