# Recognizes its znodes by the client's name, which can be a prefix of another client's.
def tickets(self):
    retry(sync)
    return [t for t in retry(children) if t.startswith(self.name)]

def acquire(self):
    ticket = create(self.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        ahead = [t for t in sorted(children()) if t[-10:] < ticket[-10:]]
        if not ahead:
            return
        gone = watch(ahead[0])
        if gone:
            wait(gone)

def release(self):
    for t in sorted(tickets(self)):
        retry(delete, t)

def give_up(self):
    release(self)
