"""The release starts a task that later deletes the znode of the next holder."""

def clean_up():
    pause(2000)
    delete("owner")

def acquire(my):
    while not create("owner", EPHEMERAL):
        pause(100)

def release(my):
    delete("owner")
    background(clean_up)
