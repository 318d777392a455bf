# A waiter logs each try in the data of a znode.
def acquire(my):
    create("log", PERSISTENT)
    while not create("owner", EPHEMERAL):
        set("log", (get("log") or "") + "x")
        pause(500)

def release(my):
    delete("owner")
