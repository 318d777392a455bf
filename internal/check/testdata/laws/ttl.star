"""A znode with a TTL, which a background task renews until the release."""

def renew(my, token):
    while True:
        pause(3000)
        if my.token != token:
            return
        set("owner", token)

def acquire(my):
    token = unique()
    while not create("owner", ttl = 10000, value = token):
        gone = watch("owner")
        if gone:
            wait(gone)
    my.token = token
    background(renew, my, token)

def release(my):
    my.token = None
    delete("owner")
