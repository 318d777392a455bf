# A persistent znode stores the end of its lease. A waiter that has read an old value can delete the next holder's znode.
def acquire(my):
    while True:
        if create("lock", PERSISTENT, value = str(wall_clock() + 10000)):
            return
        ends = get("lock")
        if ends != None and int(ends) < wall_clock():
            delete("lock")
        else:
            pause(500)

def release(my):
    delete("lock")
