# After an expiry, the first znode belongs to the next holder.
load("queue.star", "acquire")

def release(my):
    for name in sorted(children())[:1]:
        delete(name)
