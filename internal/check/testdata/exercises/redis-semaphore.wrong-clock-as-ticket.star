# Wrong: a slow client can still add an earlier ticket after the others have entered.
load("redis-tickets.star", "give_up", "release", "share")

service = "redis"
places = 2

def acquire(my):
    my.id = unique()
    zadd(my.lock, {my.id: wall_clock()})
    while zrank(my.lock, my.id) >= places:
        pause(200)
