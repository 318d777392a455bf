import time

def acquire(my):
    start = time.monotonic()
    while not create("m", EPHEMERAL):
        if time.monotonic() - start > 30:
            raise TimeoutError(f"no lock after {time.monotonic() - start:.1f} s")
        time.sleep(.25)
    my.node = "m"

def release(my):
    delete(my.node)
