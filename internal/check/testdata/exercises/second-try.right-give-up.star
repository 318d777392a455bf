# Right: a failed attempt deletes its znode once the client has reconnected.
load("go-zookeeper.star", "acquire", "release")

def give_up(my):
    if my.place:
        surely(delete, my.place)
