"""A semaphore in a sorted set: the clients with the lowest tickets hold the permits."""

service = "redis"
places = 2
faulty = True

def share(my):
    return 1

def acquire(my):
    my.id = unique()
    ticket = incr(my.lock + ":tickets")
    zadd(my.lock, {my.id: ticket})
    while zrank(my.lock, my.id) >= places:
        pause(200)
    return "its ticket is among the %d lowest" % places

def release(my):
    zrem(my.lock, my.id)

def give_up(my):
    surely(zrem, my.lock, my.id)
