service = "redis"
places = 2

# Called before each acquire. Returns the number of permits needed, or 0 for all.
def share(my):
    return 1

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    my.id = unique()
    ticket = incr(my.lock + ":tickets")
    zadd(my.lock, {my.id: ticket})
    while zrank(my.lock, my.id) >= places:
        pause(200)
    return "its ticket is among the %d lowest" % places

# Called to release the lock.
def release(my):
    zrem(my.lock, my.id)

# Called to clean up when acquire ends without the lock.
def give_up(my):
    surely(zrem, my.lock, my.id)
