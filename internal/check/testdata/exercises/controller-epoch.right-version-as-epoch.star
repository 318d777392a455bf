# Right: the version that the winning transaction gives /epoch is the epoch.
def campaign(name):
    return transaction().create("controller", name, ephemeral=True).set_data("/epoch", name).commit()

def acquire(self):
    while True:
        results = catch("NodeExistsError", campaign, self.name)
        if results:
            self.fence = results[-1].version
            return True
        leader = watch("controller")
        if leader:
            wait(leader)

def release(self):
    catch(["BadVersionError", "NoNodeError"], transaction().check("/epoch", self.fence).delete("controller").commit)
