# A lease whose znode is deleted and created again, so that version 0 can match another client's lease.
LEASE = 10000
def acquire(my):
    while True:
        mine = "%s %d" % (my.name, wall_clock() + LEASE)
        if create("lease", value = mine):
            return
        data, stat = get("lease", stat = True)
        if data != None and int(data.split(" ")[1]) < wall_clock():
            if catch("BadVersion", set, "lease", "%s %d" % (my.name, wall_clock() + LEASE), version = stat.version):
                return
        pause(1000)

def release(my):
    data, stat = get("lease", stat = True)
    if data != None and data.split(" ")[0] == my.name:
        catch("BadVersion", delete, "lease", version = stat.version)
