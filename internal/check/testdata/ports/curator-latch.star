"""Curator's LeaderLatch."""

# Port of org.apache.curator.framework.recipes.leader.LeaderLatch in apache/curator at 037bf81.

in_order = True

def protected_create(my):
    prefix = "_c_%s-latch-" % unique()
    while True:
        node = attempt(create, prefix, EPHEMERAL_SEQUENTIAL, parents = CONTAINER, value = my.name)
        if node:
            return node
        for child in retry(children):
            if child.startswith(prefix):
                return child

def set_node(my, node):
    old, my.node = my.node, node
    if old:
        retry(delete, old)

def acquire(my):
    set_node(my, protected_create(my))
    while True:
        queue = sorted(retry(children), key = lambda child: child.split("latch-")[-1])
        if my.node not in queue:
            set_node(my, None)
            set_node(my, protected_create(my))
        elif queue[0] == my.node:
            return
        else:
            _, _, change = retry(watch_data, queue[queue.index(my.node) - 1])
            reconnected = watch_state(RECONNECTED)
            if change and wait(change, reconnected).type != "DELETED":
                wait(reconnected)

def holds(my):
    if state() == RECONNECTED:
        return by_number(retry(children), "").index(my.node) == 0
    return state() == CONNECTED

def release(my):
    set_node(my, None)

give_up = release
