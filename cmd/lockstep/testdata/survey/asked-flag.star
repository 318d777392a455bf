# A Redis lock that mistakes having asked for the key for having it.
load("redis.star", abandon = "give_up", take = "acquire", drop = "release")
service = "redis"

def acquire(self):
    if not self.asked:
        self.asked = True
        take(self)

def release(self):
    self.asked = False
    drop(self)

def give_up(self):
    abandon(self)
