# Right: it reuses a znode only if the name contains the current session's ID.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(self):
    prefix = "lock-{}-".format(session_id())
    mine = {name[:-10]: name for name in get_children()}.get(prefix)
    self.place = mine or create(prefix, ephemeral=True, sequence=True)
    wait_for_turn(self)
    return True
