def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if min(names) == my.node:
            break
        wait(changed)
    transaction().create("/owner", value="busy").commit()

def give_up(my):
    if my.node:
        delete(my.node)

def release(my):
    transaction().delete("/owner").delete(my.node).commit()
