# Wrong: it overwrites the data of the unrelated children.
load("queue.star", "give_up", "release", join = "acquire")

def acquire(my):
    for name in children():
        if not name.startswith("lock-"):
            set(name, "ignored")
    return join(my)
