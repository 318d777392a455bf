# At most two exports at a time.
places = 2

def share(my):
    return 1

def acquire(my):
    my.slot = create("export-", EPHEMERAL_SEQUENTIAL)
    while True:
        leases, changed = watch_children()
        if my.slot not in leases:
            fail("slot gone")
        if len([n for n in leases if int(n[-10:]) < int(my.slot[-10:])]) < places:
            return
        wait(changed)

def release(my):
    delete(my.slot)
