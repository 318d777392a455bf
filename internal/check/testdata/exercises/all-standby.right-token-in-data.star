# Right: a token in the znode's data identifies the owner after a lost reply.
PATH = "active"

def acquire(self):
    self.token = unique()
    while True:
        retry(create, PATH, self.token, ephemeral=True)
        data, _, changed = retry(watch_data, PATH)
        if data == self.token:
            return True
        if data != None:
            wait(changed)

def release(self):
    def resign():
        if get(PATH) == self.token:
            delete(PATH)
    retry(resign)
