# A lease in the data of a persistent znode, which other clients read and take over.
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
        catch("BadVersion", set, "lease", "nobody 0", version = stat.version)
