"""One key with a TTL, and a counter for fencing tokens."""

load("redis.star", "give_up", "release", take = "acquire")

service = "redis"

def acquire(my):
    why = take(my)
    my.fence = incr(my.lock + ":fence") # a failover can lose the increment and repeat a token
    return why
