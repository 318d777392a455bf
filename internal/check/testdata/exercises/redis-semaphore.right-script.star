# Right: one script takes the ticket and adds it to the sorted set.
load("redis-tickets.star", "give_up", "release", "share")

service = "redis"
places = 2

JOIN = 'return redis.call("zadd", KEYS[1], redis.call("incr", KEYS[2]), ARGV[1])'

def acquire(my):
    my.id = unique()
    eval(JOIN, [my.lock, my.lock + ":tickets"], [my.id])
    while zrank(my.lock, my.id) >= places:
        pause(200)
