# Each try joins the list again, and only a list of one grants the lock.
service = "redis"

def acquire(my):
    while rpush("queue", "waiter") != 1:
        pause(200)

def release(my):
    lpop("queue")
