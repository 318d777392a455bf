"""An unrelated child sorts ahead of every contender."""

NODE_NAME = "__lock__"

def start(my):
    create("content", PERSISTENT)

def sequence_of(child):
    offset = child.find(NODE_NAME) + len(NODE_NAME)
    return child[offset:]

def get_sorted_children():
    return sorted(children(), key = sequence_of)

def acquire(my):
    my.node = create(unique() + NODE_NAME, EPHEMERAL_SEQUENTIAL)
    while True:
        contenders = get_sorted_children()
        our_index = contenders.index(my.node)
        if our_index == 0:
            return
        wake_event = watch(contenders[our_index - 1])
        if wake_event:
            wait(wake_event)

def release(my):
    delete(my.node)
