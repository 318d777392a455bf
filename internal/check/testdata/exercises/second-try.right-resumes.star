# Right: the retry finds the znode of the first attempt and keeps its position.
load("queue.star", "release", "wait_for_turn")

def acquire(self):
    self.prefix = self.prefix or "lock-%s-" % unique()
    sync()
    mine = [n for n in get_children() if n.startswith(self.prefix)]
    self.place = mine[0] if mine else create(self.prefix, ephemeral=True, sequence=True)
    wait_for_turn(self)
    return True
