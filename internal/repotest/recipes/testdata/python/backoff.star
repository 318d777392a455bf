import random, time
MAX_DELAY = 2.0

def acquire(my):
    attempt_no = 0
    my.node = None
    while my.node is None:
        my.node = create("m", EPHEMERAL)
        delay = min(MAX_DELAY, 0.05 * 2**attempt_no) + random.uniform(0, 0.01)
        time.sleep(delay)
        attempt_no += 1

def release(my):
    delete(my.node)
