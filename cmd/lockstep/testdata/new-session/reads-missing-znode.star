# The release expects its znode to exist.
load("queue.star", "acquire")

def release(my):
    version = exists(my.place).version
    delete(my.place, version = version)
