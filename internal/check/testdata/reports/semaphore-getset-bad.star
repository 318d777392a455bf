"""A contender's GETSET clears the TTL of a dead holder's key."""

service = "redis"

API_VERSION = "1"
GETSET = """
    -- GETSET
    local old = redis.call('get', KEYS[1])
    redis.call('set', KEYS[1], ARGV[1])
    return old
"""

def simple_mutex(key_name, expires):
    if eval(GETSET, [key_name], [API_VERSION]) != None:
        return False
    expire(key_name, expires * 1000)
    return True

def acquire(my):
    while not simple_mutex("SEMAPHORE:task:release_locks", 10):
        pause(1000)

def release(my):
    delete("SEMAPHORE:task:release_locks")
