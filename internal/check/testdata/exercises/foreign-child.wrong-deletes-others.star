# Feedback: unchanged(/lock/about)

load("queue.star", "release", join = "acquire")

def acquire(my):
    for name in children():
        if not name.startswith("lock-"):
            delete(name)
    return join(my)
