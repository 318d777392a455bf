import time, uuid
service = "redis"

def acquire(my):
    my.token = uuid.uuid4().hex
    while not r.set(f"lock:{my.lock}", my.token, nx=True, px=30_000):
        time.sleep(0.001)
    return True

def release(my):
    owner = r.get(f"lock:{my.lock}")
    if owner is not None and owner.decode() == my.token:
        r.delete(f"lock:{my.lock}")
