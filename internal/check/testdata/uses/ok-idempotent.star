# A repeated acquire is meant to do nothing, which looks like uncounted reentry.
def acquire(my):
    while not my.leader:
        my.leader = create("m", EPHEMERAL)
        if not my.leader:
            pause(200)

def release(my):
    delete("m")
    my.leader = None
