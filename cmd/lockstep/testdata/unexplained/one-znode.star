# Nightly cron guard: one znode.
NODE = "running"

def acquire(my):
    while True:
        if exists(NODE) == None:
            if create(NODE, EPHEMERAL, value = my.name):
                return
            continue
        w = watch(NODE)
        if w:
            wait(w)

def release(my):
    delete(NODE)
