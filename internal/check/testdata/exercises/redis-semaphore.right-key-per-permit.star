# Right: each permit is a key that only one client can set.
service = "redis"
places = 2

def share(self):
    return 1

def acquire(self):
    slots = ["{}:slot:{}".format(self.lock, i) for i in range(places)]
    while True:
        for slot in slots:
            if set(slot, self.name, nx=True):
                self.slot = slot
                return True
        pause(100)

def release(self):
    delete(self.slot)
