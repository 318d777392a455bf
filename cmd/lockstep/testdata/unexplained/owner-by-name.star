def acquire(my):
    my.place = create(my.name + "_", EPHEMERAL_SEQUENTIAL)
    while True:
        names, w = watch_children()
        if min([(n.split("_")[1], n.split("_")[0]) for n in names])[1] == my.name:
            return
        wait(w)
def release(my):
    delete(my.place)
