"""A compare-and-set lock whose waiters write the value back, so the version keeps growing."""

def acquire(my):
    create("state", PERSISTENT, value = "free")
    while True:
        value, stat = get("state", stat = True)
        if catch("BadVersionError", set, "state", "held", version = stat.version) and value == "free":
            return
        pause(200)

def release(my):
    set("state", "free")
