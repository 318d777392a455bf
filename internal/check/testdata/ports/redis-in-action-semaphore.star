"""The fair semaphore from Redis in Action, without the lock that the book later puts around it."""

service = "redis"

def try_once(my):
    my.id, my.owners, seconds = unique(), my.lock + ":owner", wall_clock() / 1000
    pipe = pipeline().zremrangebyscore(my.lock, "-inf", seconds - 10)
    _, _, ticket = pipe.zinterstore(my.owners, {my.owners: 1, my.lock: 0}).incr(my.lock + ":counter").execute()
    _, _, rank = pipe.zadd(my.lock, {my.id: seconds}).zadd(my.owners, {my.id: ticket}).zrank(my.owners, my.id).execute()
    return rank == 0

def acquire(my):
    while not try_once(my):
        release(my)
        pause(100)

def release(my):
    pipeline().zrem(my.lock, my.id).zrem(my.owners, my.id).execute()
