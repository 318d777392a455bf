# Wrong: three clients can all count before any of them adds itself.
load("redis-tickets.star", "give_up", "release", "share")

service = "redis"
places = 2

def acquire(my):
    my.id = unique()
    while zcard(my.lock) >= places:
        pause(200)
    zadd(my.lock, {my.id: 0})
