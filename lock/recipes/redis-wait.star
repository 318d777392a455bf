"""One key with a TTL, acknowledged by a replica with WAIT."""

load("redis.star", "give_up", "release", take = "acquire")

service = "redis"

def acquire(my):
    while True:
        why = take(my)
        if attempt(replicated, 1, my.lease / 2):
            return why                  # a failover can still promote a replica that lacks the key
        give_up(my)
        pause(200)
