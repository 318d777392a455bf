# Right: the server deletes an ephemeral znode when its session expires.
load("persistent.star", "release")

def acquire(my):
    while not create("lock-node", EPHEMERAL):
        departure = watch("lock-node")
        if departure:
            wait(departure)
