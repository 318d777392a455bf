"""A holder that has outlived its TTL does not delete the key."""

service = "redis"

EXPIRATION = 1  # seconds

def generate_expiration():
    return EXPIRATION * 1000

def acquire(my):
    while True:
        expiration_ms = generate_expiration()
        my.end_time = deadline(expiration_ms)
        if set(my.lock, "1", nx = True, px = expiration_ms):
            return
        pause(100)

def release(my):
    if not my.end_time.passed:
        delete(my.lock)
