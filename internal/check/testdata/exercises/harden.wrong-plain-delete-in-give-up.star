# Stage: 6
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = None
    while attempt(wait_in_line, my) == LOST:
        continue
    my.fence = exists(my.place).czxid
    
def wait_in_line(my):
    for name in children():
        if name.startswith(my.mark):
            my.place = name
    if my.place == None:
        my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        d = watch(queue[queue.index(my.place) - 1])
        if d:
            wait(d)

def release(my):
    surely(delete, my.place)

def give_up(my):
    if my.place:
        delete(my.place)
