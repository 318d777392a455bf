def acquire(my):
    my.stats = {"tries": [0, 0], "old": 1}
    del my.stats["old"]
    while not create("m", EPHEMERAL):
        my.stats["tries"][len(my.name) % 2] += 1
        pause(10 ** 2)
    my.node = "m"
    return "{name} after {n} tries".format(name=my.name, n=sum(my.stats["tries"]))

def release(my):
    delete(my.node)
