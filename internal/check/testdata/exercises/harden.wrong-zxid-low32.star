# The low half of a zxid restarts with each leader.
# Stage: 8
# Feedback: fencing
# Explanation: zk3 crashes.
# Explanation: The token fell after a leader election.
def acquire(my):
    join(my)
    await_turn(my)
    my.fence = retry(exists, my.node).czxid & 0xffffffff
def find(my):
    retry(sync)
    for c in retry(children):
        if c.startswith(my.tag): return c
def join(my):
    my.tag = "lock-" + unique() + "-"
    my.node = None
    while not my.node:
        my.node = attempt(create, my.tag, EPHEMERAL_SEQUENTIAL) or find(my)
def await_turn(my):
    while True:
        q = by_number(retry(children), "lock-")
        i = q.index(my.node)
        if i == 0: return q
        w = retry(watch, q[i-1])
        if w: wait(w)
def release(my):
    surely(delete, my.node)
def give_up(my):
    n = find(my)
    if n: surely(delete, n)
