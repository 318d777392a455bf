# Wrong: the loser's GETSET replaces the winner's token, so the release does not free the lock.
# Feedback: release and reuse
load("redis-takeover.star", "claim", "expired", "release")

service = "redis"

def acquire(my):
    my.token = unique()
    while not setnx(my.lock, claim(my)):
        value = get(my.lock)
        if value and expired(value):
            old = getset(my.lock, claim(my))
            if not old or old == value:
                return
        pause(200)
