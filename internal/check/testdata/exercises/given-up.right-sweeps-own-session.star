# Right: a client that gives up deletes every znode that its session owns.
load("queue.star", "acquire")

def release(self):
    stats = [(name, exists(name)) for name in get_children()]
    for name, stat in stats:
        if stat and stat.ephemeralOwner == session_id():
            delete(name)

give_up = release
