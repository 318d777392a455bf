def acquire(my):
    while True:
        w = retry(watch, "owner")
        if not w:
            attempt(create, "owner", EPHEMERAL)
            my.fence = retry(exists, "owner").czxid
            return
        wait(w)
def release(my):
    surely(delete, "owner")
