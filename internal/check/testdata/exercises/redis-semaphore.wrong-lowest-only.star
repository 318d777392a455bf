# Wrong: it declares two permits but admits one client at a time.
load("redis-tickets.star", "give_up", "share")

service = "redis"
places = 2

def acquire(my):
    my.id = unique()
    rpush(my.lock, my.id)
    while lindex(my.lock, 0) != my.id:
        pause(200)

def release(my):
    lrem(my.lock, 1, my.id)
